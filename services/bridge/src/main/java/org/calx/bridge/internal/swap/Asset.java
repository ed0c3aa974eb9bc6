package org.calx.bridge.internal.swap;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import org.calx.app.UserError;

/**
 * What one party gives in a swap.
 *
 * @param chainId 0 for cash
 * @param contract the token's address; empty for cash
 * @param number an amount in whole units, or the id of a lease's token
 */
public record Asset(Kind kind, long chainId, String contract, BigDecimal number) {
    private static final String CONTRACT = "[1-9]\\d{0,15}:0x\\p{XDigit}{40}";
    private static final Pattern FORM = Pattern.compile("cash:\\d{1,9}(\\.\\d{1,6})?"
            + "|token:" + CONTRACT + ":\\d{1,18}(\\.\\d{1,18})?"
            + "|lease:" + CONTRACT + ":\\d{1,18}");

    /** Cash in the venue, an ERC-20 token, or all tokens of a lease. */
    public enum Kind {
        CASH,
        TOKEN,
        LEASE
    }

    /** Reads an asset as the command line and an offer's file spell it. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Asset parse(String text) {
        UserError.require(
                FORM.matcher(text).matches(),
                "an asset must be cash:AMOUNT, token:CHAIN_ID:CONTRACT:AMOUNT or lease:CHAIN_ID:CONTRACT:ID");
        String[] parts = text.split(":");
        Kind kind = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT));
        BigDecimal number = new BigDecimal(parts[parts.length - 1]).stripTrailingZeros();
        UserError.require(number.signum() > 0, text + " must end in a number above 0");
        return kind == Kind.CASH
                ? new Asset(kind, 0, "", number)
                : new Asset(kind, Long.parseLong(parts[1]), Checks.address(parts[2], parts[2]), number);
    }

    @JsonValue
    @Override
    public String toString() {
        String place = kind == Kind.CASH ? "" : chainId + ":" + contract + ":";
        return kind.name().toLowerCase(Locale.ROOT) + ":" + place + number.toPlainString();
    }
}
