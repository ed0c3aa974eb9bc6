package org.calx.supervision.audit;

import java.security.MessageDigest;
import org.calx.api.internal.hash.Hashes;

/** SHA-256, and the hashes of RFC 9162 section 2.1. */
public final class Sha256 {
    /** The length of a hash. */
    public static final int BYTES = 32;

    private static final ThreadLocal<MessageDigest> SHARED = ThreadLocal.withInitial(Sha256::digest);

    private Sha256() {}

    /** A new digest. */
    public static MessageDigest digest() {
        return Hashes.newSha256();
    }

    /** The hash of these parts, one after the other. */
    public static byte[] of(byte[]... parts) {
        MessageDigest digest = SHARED.get();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** The hash of a leaf. */
    public static byte[] leaf(byte[] entry) {
        return of(new byte[] {0}, entry);
    }

    /** The hash of an inner node. */
    public static byte[] node(byte[] left, byte[] right) {
        return of(new byte[] {1}, left, right);
    }
}
