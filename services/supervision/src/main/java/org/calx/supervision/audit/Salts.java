package org.calx.supervision.audit;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Unpredictable bytes at the speed of the log: AES in counter mode under a random key that is never stored. Not thread-safe. */
public final class Salts {
    private static final byte[] ZEROS = new byte[4096];

    private final Cipher cipher;
    private ByteBuffer ready = ByteBuffer.allocate(0);

    /** Draws a key. */
    public Salts() {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        try {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    void putInto(ByteBuffer out, int count) {
        if (ready.remaining() < count) {
            ready = ByteBuffer.wrap(cipher.update(ZEROS));
        }
        out.put(ready.array(), ready.position(), count);
        ready.position(ready.position() + count);
    }
}
