package org.calx.gateway.web;

import io.helidon.common.configurable.Resource;
import io.helidon.common.pki.Keys;
import io.helidon.common.tls.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The gateway's certificate and key, as PEM files that may be replaced while it runs. One thread calls it. */
public final class TlsFiles {
    private static final System.Logger LOG = System.getLogger(TlsFiles.class.getName());

    private final Path certificate;
    private final Path key;
    private List<String> lastRead = List.of();

    /**
     * Reads nothing yet.
     *
     * @param certificate the server's certificate first, then the intermediate ones
     * @param key an unencrypted RSA or EC key in PKCS #8
     */
    public TlsFiles(Path certificate, Path key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** Reads the files. @throws IllegalArgumentException if they cannot be read or do not belong together */
    public Tls read() {
        lastRead = contents();
        return parse();
    }

    /** The files, if they have changed. A pair that cannot be used, as in the middle of a renewal, is logged once and ignored. */
    public Optional<Tls> changed() {
        if (contents().equals(lastRead)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read());
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.WARNING, "the gateway keeps its previous certificate: " + e.getMessage());
            return Optional.empty();
        }
    }

    private List<String> contents() {
        try {
            return List.of(Files.readString(certificate), Files.readString(key));
        } catch (IOException _) {
            return List.of();
        }
    }

    private Tls parse() {
        if (lastRead.isEmpty()) {
            throw new IllegalArgumentException(certificate + " and " + key + " must be readable PEM files");
        }
        PrivateKey privateKey;
        List<X509Certificate> chain;
        try {
            Keys keys = Keys.builder()
                    .pem(pem -> pem.certChain(Resource.create("certificate", lastRead.get(0)))
                            .key(Resource.create("key", lastRead.get(1))))
                    .build();
            privateKey = keys.privateKey().orElseThrow();
            chain = keys.certChain();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    certificate + " must hold PEM certificates, and " + key
                            + " an unencrypted RSA or EC key that starts with BEGIN PRIVATE KEY",
                    e);
        }
        if (chain.isEmpty() || !matches(privateKey, chain.getFirst())) {
            throw new IllegalArgumentException(key + " is not the key of the first certificate in " + certificate);
        }
        return Tls.builder()
                .privateKey(privateKey)
                .privateKeyCertChain(chain)
                // Clients show no certificates, but the web server cannot reload without a trust manager.
                .trust(chain)
                .enabledProtocols(List.of("TLSv1.3", "TLSv1.2"))
                .build();
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature =
                    Signature.getInstance("RSA".equals(key.getAlgorithm()) ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
