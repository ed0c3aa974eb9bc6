package org.calx.index.print;

import java.util.HexFormat;
import org.calx.api.client.SigningKey;
import org.calx.api.internal.hash.Hashes;
import org.calx.model.PublicKey;
import org.calx.support.Sm2;

/** The hash and the signature of a run's lines. The key in the run's first line decides, so one log can change from one to the other. */
enum PrintScheme {
    ED25519,
    SM2;

    static final String SM2_PREFIX = "sm2:";

    private static final int KEY_CELL = 3;

    /** The scheme of the line with this body, which follows a line of this scheme. */
    PrintScheme next(String body) {
        if (!body.startsWith("run,")) {
            return this;
        }
        String[] cells = body.split(",");
        return cells.length > KEY_CELL && cells[KEY_CELL].startsWith(SM2_PREFIX) ? SM2 : ED25519;
    }

    byte[] hash(byte[] message) {
        return this == SM2 ? Sm2.sm3(message) : Hashes.sha256(message);
    }

    /** False too for a key or a signature that is malformed. */
    boolean isSigned(PrintLine line, String publicKey) {
        try {
            byte[] signature = HexFormat.of().parseHex(line.signature());
            return this == SM2
                    ? Sm2.isSignature(
                            HexFormat.of().parseHex(publicKey.substring(SM2_PREFIX.length())),
                            line.signedBytes(),
                            signature)
                    : SigningKey.isSignature(PublicKey.ofHex(publicKey), line.signedBytes(), signature);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
