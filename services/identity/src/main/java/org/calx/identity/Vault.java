package org.calx.identity;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.Secrets;
import org.calx.service.store.Transaction;

/** Encrypts personal data with AES-256-GCM, and makes keyed digests by which it can be looked up. Thread-safe. */
final class Vault {
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec cipherKey;
    private final byte[] indexKey;

    private Vault(byte[] key) {
        cipherKey = new SecretKeySpec(hmac(key, "cipher"), "AES");
        indexKey = hmac(key, "index");
    }

    /** Reads the key, and creates it only for a new store. @throws UserError if it is missing or belongs to another store */
    static Vault open(Path keyFile, Transaction transaction) {
        Optional<String> check = transaction.first("SELECT key_check FROM vault", row -> row.getString(1));
        Vault vault;
        try {
            if (check.isEmpty() && !Files.exists(keyFile)) {
                create(keyFile);
            }
            String hex = Files.readString(keyFile).strip();
            if (!hex.matches("\\p{XDigit}{64}")) {
                throw new UserError(ExitCode.USAGE, keyFile + " must hold 64 hexadecimal digits");
            }
            vault = new Vault(HexFormat.of().parseHex(hex));
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "the identity store's key " + keyFile + " cannot be used; restore it from a backup",
                    e);
        }
        if (check.isEmpty()) {
            transaction.update("INSERT INTO vault VALUES (?, 0)", vault.index("check", ""));
        } else if (!check.get().equals(vault.index("check", ""))) {
            throw new UserError(ExitCode.CONFLICT, keyFile + " is not the key of this identity store");
        }
        return vault;
    }

    private static void create(Path keyFile) throws IOException {
        // A temporary file is readable by its owner alone.
        Path fresh = Files.createTempFile(keyFile.toAbsolutePath().getParent(), ".identity", null);
        Files.writeString(
                fresh, Secrets.randomHex(KEY_BYTES) + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(fresh, keyFile);
    }

    /** @param place names the row and column, so that a ciphertext cannot be moved to another */
    byte[] seal(String place, String text) {
        byte[] nonce = Secrets.randomBytes(NONCE_BYTES);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, place, nonce, text.getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.allocate(NONCE_BYTES + sealed.length)
                .put(nonce)
                .put(sealed)
                .array();
    }

    /** @throws IllegalArgumentException unless this vault sealed it for this place */
    String open(String place, byte[] sealed) {
        if (sealed.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            throw new IllegalArgumentException(place + " is cut short");
        }
        byte[] text = Arrays.copyOfRange(sealed, NONCE_BYTES, sealed.length);
        return new String(
                crypt(Cipher.DECRYPT_MODE, place, Arrays.copyOf(sealed, NONCE_BYTES), text), StandardCharsets.UTF_8);
    }

    /** A digest that is equal for equal texts of one kind, and says nothing without the key. */
    String index(String kind, String text) {
        return HexFormat.of().formatHex(hmac(indexKey, kind + "\n" + text));
    }

    private byte[] crypt(int mode, String place, byte[] nonce, byte[] text) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BITS, nonce));
            cipher.updateAAD(place.getBytes(StandardCharsets.UTF_8));
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(place + " was not encrypted with this key", e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
    }
}
