package org.calx.grid.state;

import java.security.MessageDigest;
import org.calx.api.internal.hash.Hashes;

/** SHA-256. */
public final class Digests {
    private Digests() {}

    /** A new digest. */
    public static MessageDigest sha256() {
        return Hashes.newSha256();
    }

    /** The digest of a text, in hex. */
    public static String hex(String text) {
        return Hashes.sha256Hex(text);
    }
}
