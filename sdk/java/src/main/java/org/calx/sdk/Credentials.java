package org.calx.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.node.ObjectNode;

/** An API key. It signs each request, so no secret is sent and no token ends with a gateway's restart. */
public final class Credentials {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String clientId;
    private final UnaryOperator<String> signer;

    private Credentials(String clientId, UnaryOperator<String> signer) {
        this.clientId = clientId;
        this.signer = signer;
    }

    /** A key with an HMAC secret, or with an Ed25519 private key as the text of its PEM file. */
    public static Credentials secret(String clientId, String clientSecret) {
        if (clientId == null || clientId.isEmpty() || clientSecret == null || clientSecret.isEmpty()) {
            throw new IllegalArgumentException("give both the client id and the client secret");
        }
        if (clientSecret.contains("BEGIN PRIVATE KEY")) {
            return ed25519(clientId, readPem(clientSecret));
        }
        SecretKeySpec key = new SecretKeySpec(clientSecret.getBytes(UTF_8), "HmacSHA256");
        return new Credentials(clientId, text -> {
            try {
                Mac mac = Mac.getInstance(key.getAlgorithm());
                mac.init(key);
                return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** A key whose public half is registered at the venue. */
    public static Credentials ed25519(String clientId, PrivateKey key) {
        return new Credentials(clientId, text -> {
            try {
                Signature signature = Signature.getInstance("Ed25519");
                signature.initSign(key);
                signature.update(text.getBytes(UTF_8));
                return HexFormat.of().formatHex(signature.sign());
            } catch (GeneralSecurityException e) {
                throw new IllegalArgumentException("cannot sign with this key", e);
            }
        });
    }

    private static PrivateKey readPem(String pem) {
        try {
            byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
            return KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the PEM text is not an Ed25519 private key", e);
        }
    }

    /** Sixteen random hexadecimal digits, for a nonce or an id. */
    static String randomId() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    /** The {@code Authorization} header of a POST. */
    String header(String path, String body) {
        long timestampMs = System.currentTimeMillis();
        String nonce = randomId();
        String signature = signer.apply(timestampMs + "\n" + nonce + "\nPOST\n" + path + "\n" + body + "\n");
        return "deri-hmac-sha256 id=" + clientId + ",ts=" + timestampMs + ",nonce=" + nonce + ",sig=" + signature;
    }

    /** The parameters of {@code public/auth}. */
    ObjectNode login() {
        long timestampMs = System.currentTimeMillis();
        String nonce = randomId();
        return Json.MAPPER
                .createObjectNode()
                .put("grant_type", "client_signature")
                .put("client_id", clientId)
                .put("timestamp", timestampMs)
                .put("nonce", nonce)
                .put("data", "")
                .put("signature", signer.apply(timestampMs + "\n" + nonce + "\n"));
    }
}
