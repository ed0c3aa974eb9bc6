package org.calx.identity.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.calx.service.Secrets;

/** The file with a new venue's one-time link. {@code calx up} writes it beside the identity service's configuration. */
public record ClaimFile(Path path) {
    /** The file's name. */
    public static final String NAME = "claim-link";

    /** Browsers send no fragment, so the token reaches no request line and no proxy's log. */
    private static final String FRAGMENT = "/#claim=";

    /** A link has the token, and then a secret of the same length that its browser never sends. */
    private static final int TOKEN_BYTES = 16;

    private static final int TOKEN_DIGITS = 2 * TOKEN_BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** A link with a new token. */
    public static String newLink(String pageUrl) {
        return pageUrl + FRAGMENT + Secrets.randomHex(2 * TOKEN_BYTES);
    }

    /** A signing key's file in hex, encrypted so that only the holder of a link can read it. */
    public static String encrypt(byte[] keyFile, String link) {
        HexFormat hex = HexFormat.of();
        byte[] secret = hex.parseHex(link, link.length() - TOKEN_DIGITS, link.length());
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            // A secret encrypts one message, so its nonce can be constant.
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(secret, "AES"),
                    new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
            return hex.formatHex(cipher.doFinal(keyFile));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has AES-GCM", e);
        }
    }

    /** The file with the result of {@link #encrypt}. */
    public Path keyPath() {
        return path.resolveSibling("claim-key");
    }

    /** Empty if the link hands over no key. */
    public Optional<String> encryptedKey() {
        try {
            return Optional.of(Files.readString(keyPath()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Whether the file's link has this token, and was written after a time in milliseconds since 1970. */
    public boolean accepts(String token, long writtenAfterMs) {
        try {
            String[] parts = Files.readString(path).strip().split(FRAGMENT);
            return parts.length == 2
                    && parts[1].length() == 2 * TOKEN_DIGITS
                    && Files.getLastModifiedTime(path).toMillis() > writtenAfterMs
                    && MessageDigest.isEqual(
                            parts[1].substring(0, TOKEN_DIGITS).getBytes(StandardCharsets.UTF_8),
                            token.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            return false;
        }
    }

    /** Ends the link for good. */
    public void delete() {
        path.toFile().delete();
        keyPath().toFile().delete();
    }
}
