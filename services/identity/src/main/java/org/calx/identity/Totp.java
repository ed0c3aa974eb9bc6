package org.calx.identity;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.calx.api.internal.hash.Hashes;
import org.calx.service.Secrets;
import org.calx.service.method.ApiException;

/** Time-based one-time passwords (RFC 6238) as authenticator apps make them: HMAC-SHA1, six digits, 30 seconds. */
final class Totp {
    static final long STEP_MS = 30_000;

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int SECRET_LENGTH = 32;
    private static final int SECRET_BYTES = 20;

    private Totp() {}

    /** 160 random bits in Base32. */
    static String newSecret() {
        StringBuilder secret = new StringBuilder();
        for (byte random : Secrets.randomBytes(SECRET_LENGTH)) {
            secret.append(BASE32.charAt(random & 31));
        }
        return secret.toString();
    }

    /**
     * Checks that an app has been given a secret from {@link #newSecret}.
     *
     * @return the time step of its code
     * @throws ApiException naming {@code totp_secret} or {@code totp_code}
     */
    static long enrol(String secret, String code, long nowMs) {
        if (!secret.matches("[A-Z2-7]{" + SECRET_LENGTH + "}")) {
            throw ApiException.invalid("totp_secret", "must be the secret that the venue has shown");
        }
        return verify(secret, code, nowMs, 0)
                .orElseThrow(() -> ApiException.invalid("totp_code", "is not the new authenticator's present code"));
    }

    /** The link that authenticator apps import. */
    static String uri(String issuer, String username, String secret) {
        return "otpauth://totp/%s:%s?secret=%s&issuer=%1$s".formatted(encode(issuer), encode(username), secret);
    }

    /** A colon parts issuer and user, and apps reject a second one even if it is escaped. */
    private static String encode(String text) {
        return URLEncoder.encode(text.replaceAll("\\s*:\\s*", " ").strip(), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }

    /** The time step whose code this is: the present one or a neighbour, and later than the last one used. */
    static OptionalLong verify(String secret, String code, long nowMs, long usedStep) {
        byte[] given = Normalizer.normalize(code, Normalizer.Form.NFKC)
                .replaceAll("\\s", "")
                .getBytes(StandardCharsets.UTF_8);
        long now = nowMs / STEP_MS;
        return LongStream.rangeClosed(Math.max(now - 1, usedStep + 1), now + 1)
                .filter(step -> MessageDigest.isEqual(given, code(secret, step).getBytes(StandardCharsets.UTF_8)))
                .findFirst();
    }

    static String code(String secret, long step) {
        byte[] hash = Hashes.newHmac("HmacSHA1", decode(secret))
                .doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xF) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }

    private static byte[] decode(String secret) {
        ByteBuffer bytes = ByteBuffer.allocate(SECRET_BYTES);
        int buffer = 0;
        int bits = 0;
        for (char letter : secret.toCharArray()) {
            buffer = buffer << 5 | BASE32.indexOf(letter);
            bits += 5;
            if (bits >= Byte.SIZE) {
                bits -= Byte.SIZE;
                bytes.put((byte) (buffer >> bits));
            }
        }
        return bytes.array();
    }
}
