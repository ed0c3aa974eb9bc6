package org.calx.api.internal.hash;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.calx.api.internal.file.DurableFiles;
import org.jspecify.annotations.NullMarked;

/** SHA-256 and HMAC, without the JDK's checked exceptions. Texts are hashed as UTF-8, and hex is in lower case. */
@NullMarked
public final class Hashes {
    /** The JDK's name of the usual HMAC. */
    public static final String HMAC_SHA256 = "HmacSHA256";

    private Hashes() {}

    /** Returns a new SHA-256 digest. */
    public static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns the SHA-256 of these parts, one after the other. */
    public static byte[] sha256(byte[]... parts) {
        MessageDigest digest = newSha256();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** Returns the SHA-256 of some bytes in hex. */
    public static String sha256Hex(byte[] bytes) {
        return HexFormat.of().formatHex(sha256(bytes));
    }

    /** Returns the SHA-256 of a text in hex. */
    public static String sha256Hex(String text) {
        return sha256Hex(text.getBytes(UTF_8));
    }

    /** Returns the SHA-256 of a file's content in hex. */
    public static String sha256Hex(Path file) throws IOException {
        return sha256Hex(out -> Files.copy(file, out));
    }

    /** Returns the SHA-256 of all that is written in hex, without keeping it in the heap. */
    public static String sha256Hex(DurableFiles.Content content) throws IOException {
        MessageDigest digest = newSha256();
        content.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns a new HMAC of an algorithm that every JDK has. The key must not be empty. */
    public static Mac newHmac(String algorithm, byte[] key) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    /** Returns the HMAC-SHA256 of a text. */
    public static byte[] hmac(byte[] key, String text) {
        return newHmac(HMAC_SHA256, key).doFinal(text.getBytes(UTF_8));
    }

    /** Returns the HMAC-SHA256 of a text in hex. */
    public static String hmacHex(String secret, String text) {
        return HexFormat.of().formatHex(hmac(secret.getBytes(UTF_8), text));
    }
}
