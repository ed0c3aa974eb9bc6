package org.calx.model;

import java.util.List;

/**
 * How an API key authenticates, and its restrictions. The core stores them and the gateways enforce them.
 *
 * @param verifier the Ed25519 public key, the x coordinate of an SM2 key, the digest of a session's secret, or {@link PublicKey#NONE} for HMAC
 * @param expiresMs when the key stops working, milliseconds since 1970-01-01; 0 for never
 * @param personId the person whose session it is; 0 for a program's key
 * @param allowedIps comma-separated addresses and CIDR ranges that may use it; empty for all
 * @param createdBy the id of the key that created it, {@link #user} for a person, or empty for an operator's command
 */
public record KeyTerms(
        KeyKind kind, PublicKey verifier, long expiresMs, int personId, String allowedIps, String createdBy) {
    /** Starts the id of a session that began during the hold after a recovery, by which every port knows it without asking. */
    public static final String RECOVERED_SESSION_PREFIX = "ps-r";

    /** An HMAC key without restrictions, as every key was before protocol version 11. */
    public static final KeyTerms NONE = new KeyTerms(KeyKind.HMAC, PublicKey.NONE, 0, 0, "");

    /** Max length of {@link #allowedIps}, in characters. */
    public static final int MAX_ALLOWED_IPS_LENGTH = 254;

    /** The terms of a key that no other key has created. */
    public KeyTerms(KeyKind kind, PublicKey verifier, long expiresMs, int personId, String allowedIps) {
        this(kind, verifier, expiresMs, personId, allowedIps, "");
    }

    /** The {@link #createdBy} of the keys that a person creates, in whichever session. */
    public static String user(int personId) {
        return "user:" + personId;
    }

    /** The same terms with another {@link #createdBy}. */
    public KeyTerms withCreator(String creator) {
        return new KeyTerms(kind, verifier, expiresMs, personId, allowedIps, creator);
    }

    /** Whether the key has expired at this time, in milliseconds since 1970-01-01. */
    public boolean isExpired(long nowMs) {
        return expiresMs != 0 && nowMs >= expiresMs;
    }

    /** The entries of {@link #allowedIps}. */
    public List<String> allowList() {
        return allowedIps.isEmpty() ? List.of() : List.of(allowedIps.split(","));
    }
}
