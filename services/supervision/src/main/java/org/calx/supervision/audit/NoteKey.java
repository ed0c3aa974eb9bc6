package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.file.DurableFiles;

/**
 * A named Ed25519 key of C2SP's signed notes: a log's, or a witness's, which signs a timestamp too.
 *
 * @param type {@link #LOG} or {@link #WITNESS}
 * @param seed null for a key that only verifies
 */
public record NoteKey(String name, byte type, byte[] publicKey, byte[] seed) {
    /** The signature type of a log. */
    public static final byte LOG = 1;
    /** The signature type of {@code cosignature/v1}. */
    public static final byte WITNESS = 4;

    private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final int KEY_BYTES = 32;

    /** @throws IllegalArgumentException if the name is empty, or has a space or a plus */
    public NoteKey {
        if (!name.matches("(?U)[^\\s+\\p{Cntrl}]+")) {
            throw new IllegalArgumentException("a key's name must not be empty or contain spaces or '+': " + name);
        }
    }

    /** A new key. */
    public static NoteKey generate(String name, byte type) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, Environment.secureRandom());
            KeyPair pair = generator.generateKeyPair();
            byte[] encoded = pair.getPublic().getEncoded();
            return new NoteKey(
                    name,
                    type,
                    Arrays.copyOfRange(encoded, X509_PREFIX.length, encoded.length),
                    ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a verifier key, {@code name+id+key}, or the text of {@link #secret}. @throws IllegalArgumentException if it is neither */
    public static NoteKey parse(String text) {
        String[] lines = text.strip().split("\\R");
        String[] parts = lines[0].split("\\+", 3);
        byte[] key = parts.length == 3 ? Base64.getDecoder().decode(parts[2]) : new byte[0];
        if (key.length != KEY_BYTES + 1 || key[0] != LOG && key[0] != WITNESS) {
            throw new IllegalArgumentException("not an Ed25519 verifier key of the form name+id+key");
        }
        NoteKey parsed = new NoteKey(
                parts[0],
                key[0],
                Arrays.copyOfRange(key, 1, key.length),
                lines.length > 1 ? Base64.getDecoder().decode(lines[1]) : null);
        if (!HexFormat.of().formatHex(parsed.id()).equals(parts[1])) {
            throw new IllegalArgumentException("the id of key " + parts[0] + " does not belong to its name and bytes");
        }
        return parsed;
    }

    /** The key in this file, which is created, readable by its owner only, if it is missing. */
    public static NoteKey inFile(Path file, String name, byte type) throws IOException {
        if (!Files.exists(file)) {
            DurableFiles.createPrivate(file, generate(name, type).secret());
        }
        return parse(Files.readString(file));
    }

    /** The public verifier key. */
    @Override
    public String toString() {
        return name + "+" + HexFormat.of().formatHex(id()) + "+"
                + Base64.getEncoder()
                        .encodeToString(ByteBuffer.allocate(KEY_BYTES + 1)
                                .put(type)
                                .put(publicKey)
                                .array());
    }

    /** The verifier key and the private seed, a line each. */
    public String secret() {
        return this + "\n" + Base64.getEncoder().encodeToString(seed) + "\n";
    }

    /** The signature line for a note's text. @param epochSeconds signed by a witness only */
    public String sign(String text, long epochSeconds) {
        byte[] time = type == WITNESS
                ? ByteBuffer.allocate(Long.BYTES).putLong(epochSeconds).array()
                : new byte[0];
        if (seed.length != KEY_BYTES) {
            throw new IllegalStateException("the seed of key " + name + " must have " + KEY_BYTES + " bytes");
        }
        // The JDK gives the same signature, but takes milliseconds for it.
        byte[] message = message(text, epochSeconds);
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(seed, 0, message, 0, message.length, signature, 0);
        byte[] line = ByteBuffer.allocate(Integer.BYTES + time.length + signature.length)
                .put(id())
                .put(time)
                .put(signature)
                .array();
        return "— " + name + " " + Base64.getEncoder().encodeToString(line) + "\n";
    }

    /** Whether this signature line is this key's valid signature of the text. */
    public boolean verifies(String text, String line) {
        String start = "— " + name + " ";
        if (!line.startsWith(start)) {
            return false;
        }
        try {
            ByteBuffer signed = ByteBuffer.wrap(
                    Base64.getDecoder().decode(line.substring(start.length()).strip()));
            if (signed.getInt() != ByteBuffer.wrap(id()).getInt()) {
                return false;
            }
            Signature verifier = Signature.getInstance("Ed25519");
            byte[] encoded = ByteBuffer.allocate(X509_PREFIX.length + KEY_BYTES)
                    .put(X509_PREFIX)
                    .put(publicKey)
                    .array();
            verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded)));
            verifier.update(message(text, type == WITNESS ? signed.getLong() : 0));
            return verifier.verify(signed.array(), signed.position(), signed.remaining());
        } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException malformed) {
            return false;
        }
    }

    private byte[] message(String text, long epochSeconds) {
        return (type == WITNESS ? "cosignature/v1\ntime " + epochSeconds + "\n" + text : text).getBytes(UTF_8);
    }

    private byte[] id() {
        return Arrays.copyOf(Sha256.of((name + "\n").getBytes(UTF_8), new byte[] {type}, publicKey), 4);
    }
}
