package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** What the statements of one camt file share: the balances that the user gave, the reading of amounts, and messages with a line. */
final class CamtFile {
    private final Path path;
    private Optional<Long> openingMicros;
    private Optional<Long> closingMicros;

    /** A balance that is not null goes to the first statement that lacks it. */
    CamtFile(Path path, BigDecimal opening, BigDecimal closing) {
        this.path = path;
        openingMicros = Optional.ofNullable(opening).map(amount -> BankStatement.micros(amount, "--opening"));
        closingMicros = Optional.ofNullable(closing).map(amount -> BankStatement.micros(amount, "--closing"));
    }

    Path path() {
        return path;
    }

    Optional<Long> takeOpening() {
        Optional<Long> given = openingMicros;
        openingMicros = Optional.empty();
        return given;
    }

    Optional<Long> takeClosing() {
        Optional<Long> given = closingMicros;
        closingMicros = Optional.empty();
        return given;
    }

    /** The currency code of a balance or an entry. */
    String currency(XmlNode owner) {
        return amount(owner).currency.toUpperCase(Locale.ROOT);
    }

    /** The amount of a balance or an entry, negative for a debit. */
    long micros(XmlNode owner) {
        return micros(amount(owner), owner.text("CdtDbtInd"));
    }

    /** @param direction {@code CRDT} or {@code DBIT} */
    long micros(XmlNode amount, String direction) {
        try {
            long micros = BankStatement.micros(new BigDecimal(amount.text()));
            return switch (direction) {
                case "CRDT" -> micros;
                // The schema has no signed amounts, and a debit that has a sign all the same is still a debit.
                case "DBIT" -> -Math.abs(micros);
                default -> throw reject(amount, "CdtDbtInd must be CRDT or DBIT, not '" + direction + "'");
            };
        } catch (ArithmeticException | NumberFormatException e) {
            throw reject(amount, "'" + amount.text() + "' is no amount");
        }
    }

    private XmlNode amount(XmlNode owner) {
        return owner.find("Amt").orElseThrow(() -> reject(owner, owner.name + " has no amount"));
    }

    void warn(XmlNode node, String notice) {
        System.err.println("calx: " + path + ", line " + node.line + ": " + notice);
    }

    UserError reject(XmlNode node, String reason) {
        return new UserError(ExitCode.USAGE, path + ", line " + node.line + ": " + reason);
    }
}
