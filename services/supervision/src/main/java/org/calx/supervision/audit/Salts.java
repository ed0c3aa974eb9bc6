package org.calx.supervision.audit;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.MutableDirectBuffer;

/** Unpredictable bytes at the speed of the log: AES in counter mode under a random key that is never stored. Not thread-safe. */
final class Salts {
    private static final byte[] ZEROS = new byte[4096];

    private final Cipher cipher;
    private byte[] ready = {};
    private int used;

    /** Draws a key. */
    Salts() {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        try {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    void putInto(MutableDirectBuffer out, int at, int count) {
        if (ready.length - used < count) {
            ready = cipher.update(ZEROS);
            used = 0;
        }
        out.putBytes(at, ready, used, count);
        used += count;
    }
}
