package org.calx.bridge.internal.swap;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.method.ApiJson;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;
import tools.jackson.core.JacksonException;

/**
 * The public terms of a swap, which the maker sends to the taker as a file.
 *
 * @param hashlock the SHA-256 of the maker's secret
 */
public record Offer(String hashlock, Leg maker, Leg taker) {
    /** The longest life of a lock, which also limits the search for its claim. */
    static final long MAX_LOCK_S = Duration.ofDays(30).toSeconds();

    private static final int MAX_FILE_BYTES = 16_384;

    /**
     * What one party locks.
     *
     * @param locks the address of the lock contract; empty for cash
     * @param sender an address, or an account's number for cash
     * @param recipient an address, or an account's number for cash
     * @param deadlineS when the refund becomes possible
     */
    public record Leg(Asset asset, String locks, String sender, String recipient, long deadlineS) {
        /** Validates the terms, and puts addresses into lower case. */
        public Leg {
            UserError.require(
                    asset != null && deadlineS > 0 && deadlineS < Instant.MAX.getEpochSecond(),
                    "a lock needs an asset and a deadline");
            if (asset.kind() == Asset.Kind.CASH) {
                UserError.require(
                        (sender + " " + recipient).matches("[1-9]\\d{0,8} [1-9]\\d{0,8}"),
                        "cash needs the account numbers of both parties (--taker-account)");
                locks = "";
            } else {
                locks = Checks.address("the lock contract for " + asset, locks);
                sender = Checks.address("each party", sender);
                recipient = Checks.address("each party", recipient);
            }
            UserError.require(!sender.equals(recipient), "the two parties must differ");
        }

        Leg until(long otherDeadlineS) {
            return new Leg(asset, locks, sender, recipient, otherDeadlineS);
        }
    }

    /** Validates the terms. */
    public Offer {
        UserError.require(
                maker != null && taker != null && String.valueOf(hashlock).matches("0x[0-9a-f]{64}"),
                "an offer needs a hashlock and two locks");
        UserError.require(
                maker.asset.kind() != Asset.Kind.CASH || taker.asset.kind() != Asset.Kind.CASH,
                "only one of the assets can be cash");
    }

    /** Reads an offer's file. */
    public static Offer read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Offer offer = ApiJson.MAPPER.readValue(in.readNBytes(MAX_FILE_BYTES), Offer.class);
            UserError.require(offer != null, file + " is not a swap's offer");
            return offer;
        } catch (IOException e) {
            throw new UserError(ExitCode.NOT_FOUND, "the offer " + file + " cannot be read", e);
        } catch (JacksonException e) {
            String reason = e.getCause() instanceof UserError cause
                    ? cause.getMessage()
                    : "it must be the JSON that calx bridge swap offer has written";
            throw new UserError(ExitCode.USAGE, file + " is not a swap's offer: " + reason, e);
        }
    }

    static String hash(String secret) {
        return Numeric.toHexString(Hash.sha256(Numeric.hexStringToByteArray(secret)));
    }

    /** Returns whether the offer has these terms, apart from the deadlines. */
    boolean hasTerms(Leg give, Leg get) {
        return maker.until(give.deadlineS).equals(give)
                && taker.until(get.deadlineS).equals(get);
    }

    Leg leg(Role sender) {
        return sender == Role.MAKER ? maker : taker;
    }

    String json() {
        return ApiJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
    }
}
