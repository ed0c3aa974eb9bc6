package org.calx.supervision.audit;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.MutableDirectBuffer;

/** Unpredictable bytes at the speed of the log: salt n is block n of AES in counter mode under a random key. Not thread-safe. */
final class Salts {
    static final int KEY_BYTES = 16;

    private static final byte[] ZEROS = new byte[4096];
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final ThreadLocal<Cipher> READER = ThreadLocal.withInitial(Salts::newCipher);

    private final Cipher cipher = newCipher();
    private byte[] key;
    private byte[] ready;
    private int usedBytes;
    private int count;

    Salts() {
        drawKey();
    }

    /** Starts again at salt 0 of a new key. */
    void drawKey() {
        key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        init(cipher, key, 0);
        ready = new byte[0];
        usedBytes = 0;
        count = 0;
    }

    byte[] key() {
        return key;
    }

    /** The number of the next salt. */
    int count() {
        return count;
    }

    void putNext(MutableDirectBuffer out, int at) {
        if (usedBytes == ready.length) {
            ready = cipher.update(ZEROS);
            usedBytes = 0;
        }
        out.putBytes(at, ready, usedBytes, Entry.SALT_BYTES);
        usedBytes += Entry.SALT_BYTES;
        count++;
    }

    /** Derives consecutive salts again. */
    static byte[] of(byte[] key, int first, int count) {
        Cipher reader = READER.get();
        init(reader, key, first);
        return reader.update(new byte[count * Entry.SALT_BYTES]);
    }

    private static void init(Cipher cipher, byte[] key, int first) {
        byte[] counter = ByteBuffer.allocate(Entry.SALT_BYTES)
                .putInt(Entry.SALT_BYTES - Integer.BYTES, first)
                .array();
        try {
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(counter));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/CTR/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
