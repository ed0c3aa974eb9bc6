package org.calx.index.print;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import org.calx.api.client.SigningKey;
import org.calx.support.Sm2;

/** The private key that signs prints: Ed25519 over a chain of SHA-256, or SM2 over a chain of SM3. */
public final class PrintSigner {
    private final String publicKey;
    private final UnaryOperator<byte[]> signature;

    private PrintSigner(String publicKey, UnaryOperator<byte[]> signature) {
        this.publicKey = publicKey;
        this.signature = signature;
    }

    public static PrintSigner of(SigningKey key) {
        return new PrintSigner(key.publicKey().hex(), key::sign);
    }

    /** The key in a PEM file. @throws IOException naming the file, if it cannot be read or holds neither kind of key */
    public static PrintSigner load(Path file) throws IOException {
        try {
            return of(SigningKey.load(file));
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            Sm2 key = Sm2.ofPem(Files.readString(file))
                    .orElseThrow(() -> new IOException(file + ": not an Ed25519 or SM2 private key in PEM", e));
            return new PrintSigner(PrintScheme.SM2_PREFIX + HexFormat.of().formatHex(key.publicKey()), key::sign);
        }
    }

    /** The same, but a file that does not exist gets a new Ed25519 key. */
    public static PrintSigner open(Path file) throws IOException {
        return Files.exists(file) ? load(file) : of(SigningKey.open(file));
    }

    /** As a run's first line names it. */
    String publicKey() {
        return publicKey;
    }

    byte[] sign(byte[] message) {
        return signature.apply(message);
    }
}
