package org.calx.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files come from OpenSSL. */
class KeyFormatsTest {
    private static final Path OPENSSL = Path.of("/usr/bin/openssl");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional -out key.pem 2048, RSA",
        "ecparam -name prime256v1 -genkey -out key.pem, EC",
        "ecparam -name secp384r1 -genkey -noout -out key.pem, EC"
    })
    void readsAKeyInItsOlderFormatUnlessItIsEncrypted(String generate, String algorithm) throws Exception {
        openssl(generate);
        openssl("req -x509 -key key.pem -subj /CN=venue -out certificate.pem");
        openssl("pkey -in key.pem -traditional -aes128 -passout pass:secret -out encrypted.pem");
        Path certificate = folder.resolve("certificate.pem");
        assertThat(folder.resolve("key.pem")).content().contains("BEGIN " + algorithm + " PRIVATE KEY");

        CertificateFiles.Identity identity = new CertificateFiles(certificate, folder.resolve("key.pem")).read();

        assertThat(identity.key().getAlgorithm()).isEqualTo(algorithm);
        assertThatThrownBy(new CertificateFiles(certificate, folder.resolve("encrypted.pem"))::read)
                .hasMessageContaining("unencrypted");
    }

    private void openssl(String arguments) throws Exception {
        assumeTrue(Files.isExecutable(OPENSSL), "OpenSSL is not installed");
        Process process = new ProcessBuilder((OPENSSL + " " + arguments).split(" "))
                .directory(folder.toFile())
                .start();
        assertThat(process.waitFor()).as(arguments).isZero();
    }
}
