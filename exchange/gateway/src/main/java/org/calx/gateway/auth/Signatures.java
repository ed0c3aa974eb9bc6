package org.calx.gateway.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.calx.api.internal.hash.Hashes;

/** HMAC-SHA256 signatures as hexadecimal text. */
public final class Signatures {
    private Signatures() {}

    /** The signature of a text. */
    public static String sign(String secret, String text) {
        return Hashes.hmacHex(secret, text);
    }

    /** Whether two texts are the same, in time that does not tell where they differ. */
    static boolean same(String left, String right) {
        return MessageDigest.isEqual(left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
    }
}
