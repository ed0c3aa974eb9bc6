package org.calx.support.keys.threshold;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.calx.api.client.SigningKey;
import org.calx.model.PublicKey;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Encodes, hashes and signs the texts that the holders of a shared key exchange. */
public final class Texts {
    /** Rejects missing and null fields. */
    public static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private Texts() {}

    /** Returns the value that a text encodes, or nothing if it is malformed. */
    public static <T> Optional<T> parse(String json, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(json, type));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** Returns the bytes to sign or hash: a JSON array, whose purpose keeps it from passing for anything else. */
    public static byte[] statement(String purpose, Object... values) {
        return JSON.writeValueAsBytes(List.of("calx shared key " + purpose, values));
    }

    /** Returns whether a key has signed a statement; false if the key or signature is malformed. */
    public static boolean isSigned(String keyHex, byte[] statement, String signatureHex) {
        return keyHex.matches("[0-9a-f]{64}")
                && signatureHex.matches("[0-9a-f]{128}")
                && SigningKey.isSignature(
                        PublicKey.ofHex(keyHex), statement, HexFormat.of().parseHex(signatureHex));
    }
}
