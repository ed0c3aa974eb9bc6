package org.calx.records.internal.books;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.calx.api.client.SigningKey;
import org.calx.model.SenderRole;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.view.Senders;

/**
 * What an operator signs to propose or approve a sweep. A holder of the service's token can name any caller, so only the signature shows who
 * acts. It covers the sweep's number, so it is good for no other sweep.
 */
public record SweepOrder(Step step, long sweepId, BigDecimal amount, String currency) {
    /** The two steps, with their words in the signed text. */
    public enum Step {
        PROPOSE("proposes"),
        APPROVE("approves");

        private final String verb;

        Step(String verb) {
            this.verb = verb;
        }
    }

    /** The Ed25519 signature, in hex. */
    public String sign(SigningKey key) {
        return HexFormat.of().formatHex(key.sign(text().getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the caller's name.
     *
     * @throws ApiException unless the caller is an operator whose registered key made the signature
     */
    String signer(Caller caller, String signature, Senders senders) {
        // One person can have a login beside a key, so only keys count as a pair of eyes.
        if (caller.operatorId() == 0) {
            throw ApiException.invalid("sweep", "needs an operator's signing key");
        }
        boolean isOwn = signature.matches("(\\p{XDigit}{2})+")
                && senders.find(caller.operatorId())
                        .filter(sender -> sender.role() == SenderRole.OPERATOR && sender.hasKey())
                        .filter(sender -> SigningKey.isSignature(
                                sender.key(),
                                text().getBytes(StandardCharsets.UTF_8),
                                HexFormat.of().parseHex(signature)))
                        .isPresent();
        if (!isOwn) {
            throw ApiException.invalid(
                    "signature", "must be made by the registered key of " + caller.name() + ", over: " + text());
        }
        return caller.name();
    }

    private String text() {
        return "calx operator " + step.verb + " sweep " + sweepId + " of "
                + amount.stripTrailingZeros().toPlainString() + " " + currency;
    }
}
