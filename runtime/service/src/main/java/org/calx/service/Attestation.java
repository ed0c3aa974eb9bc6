package org.calx.service;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.calx.api.client.SigningKey;
import org.calx.view.SenderView;

/** Signatures, in Base64, of the statements that one service makes for another. */
final class Attestation {
    private Attestation() {}

    static String sign(SigningKey key, String kind, String text) {
        return Base64.getEncoder().encodeToString(key.sign(statement(kind, text)));
    }

    static boolean isSignedBy(SenderView sender, String kind, String text, String signature) {
        return signature.matches("[A-Za-z0-9+/]{86}==")
                && sender.hasKey()
                && SigningKey.isSignature(
                        sender.key(), statement(kind, text), Base64.getDecoder().decode(signature));
    }

    /** The prefix keeps a statement from passing for a signed command. */
    private static byte[] statement(String kind, String text) {
        return ("Calx service statement\n" + kind + "\n" + text).getBytes(StandardCharsets.UTF_8);
    }
}
