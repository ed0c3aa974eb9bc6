package org.calx.service;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.hash.Hashes;

/** Random tokens and their digests. */
public final class Secrets {
    private static final SecureRandom RANDOM = Environment.secureRandom();

    private Secrets() {}

    /** Bytes from a cryptographic generator. */
    public static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** So many random bytes, in hexadecimal. */
    public static String randomHex(int bytes) {
        return HexFormat.of().formatHex(randomBytes(bytes));
    }

    /** The digest of a text's UTF-8. It is a safe stand-in for a random token, but not for a password. */
    public static byte[] sha256(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
