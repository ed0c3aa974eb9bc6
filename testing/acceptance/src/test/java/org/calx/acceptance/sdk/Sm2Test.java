package org.calx.acceptance.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import org.calx.api.client.SigningKey;
import org.calx.gateway.auth.PublicKeys;
import org.calx.index.print.PrintLog;
import org.calx.index.print.PrintLogReader;
import org.calx.index.print.PrintSigner;
import org.calx.model.ApiKey;
import org.calx.support.Sm2;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SM2 and SM3 against the standards' examples and OpenSSL, and as an API key. */
class Sm2Test {
    private static final HexFormat HEX = HexFormat.of();
    private static final String SIGNER = " -rawin -digest sm3 -pkeyopt distid:1234567812345678 -in message";

    @TempDir
    private Path folder;

    @BeforeEach
    void makeKey() throws Exception {
        openssl("genpkey -algorithm SM2 -out key.pem");
        openssl("pkey -in key.pem -pubout -out public.pem");
    }

    private String openssl(String arguments) throws Exception {
        return Tools.run(folder, ("openssl " + arguments).split(" "));
    }

    private String text(String name) throws Exception {
        return Files.readString(folder.resolve(name));
    }

    private byte[] signedByOpenssl(String message) throws Exception {
        Files.writeString(folder.resolve("message"), message);
        openssl("pkeyutl -sign -inkey key.pem -out signature" + SIGNER);
        return Files.readAllBytes(folder.resolve("signature"));
    }

    /** Annex A of GB/T 32905, and of GB/T 32918.5. */
    @Test
    void theStandardsExamplesHold() {
        assertThat(HEX.formatHex(Sm2.sm3("abc".getBytes(UTF_8))))
                .isEqualTo("66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0");
        assertThat(HEX.formatHex(Sm2.sm3("abcd".repeat(16).getBytes(UTF_8))))
                .isEqualTo("debe9ff92275b8a138604889c18e5a4d6fdb70e5387e5765293dcba39c0c5732");
        byte[] x = HEX.parseHex("09F9DF311E5421A150DD7D161E4BC5C672179FAD1833FC076BB08FF356F35020");
        String integers = "022100F5A03B0648D2C4630EEAC513E1BB81A15944DA3827D5B74143AC7EACEEE720B3"
                + "022100B1B6AA29DF212FD8763182BC0D421CA1BB9038FD1F7F42D4840B69C485BBC1AA";
        byte[] message = "message digest".getBytes(UTF_8);

        assertThat(Sm2.isSignatureOfX(x, message, HEX.parseHex("3046" + integers)))
                .isTrue();
        assertThat(Sm2.isSignatureOfX(x, "message digesT".getBytes(UTF_8), HEX.parseHex("3046" + integers)))
                .isFalse();
        // Replays are known by their signature, so it must have only one form.
        assertThat(Sm2.isSignatureOfX(x, message, HEX.parseHex("308146" + integers)))
                .isFalse();
    }

    @Test
    void opensslVerifiesOurSignature() throws Exception {
        Sm2 key = Sm2.ofPem(text("key.pem")).orElseThrow();
        Files.writeString(folder.resolve("message"), "算力");
        Files.write(folder.resolve("signature"), key.sign("算力".getBytes(UTF_8)));

        assertThat(openssl("pkeyutl -verify -pubin -inkey public.pem -sigfile signature" + SIGNER))
                .contains("Signature Verified Successfully");
        assertThat(Sm2.publicKeyOfPem(text("public.pem")).orElseThrow()).isEqualTo(key.publicKey());
    }

    @Test
    void opensslChecksThePrintsOfALogThatChangesToSm2() throws Exception {
        print(PrintSigner.of(SigningKey.generate()), "2026-07-06");
        print(PrintSigner.load(folder.resolve("key.pem")), "2026-07-07");
        print(PrintSigner.load(folder.resolve("key.pem")), "2026-07-08");
        Path log = folder.resolve(PrintLog.FILE);
        List<String> lines = Files.readAllLines(log);
        String[] last = lines.getLast().split("\t");
        String previousHash = lines.get(lines.size() - 2).split("\t")[2];

        Files.writeString(folder.resolve("line"), previousHash + "\n" + last[0] + "\t" + last[1]);
        assertThat(openssl("dgst -sm3 line")).contains(last[2]);
        Files.writeString(folder.resolve("message"), last[2]);
        Files.write(folder.resolve("signature"), HEX.parseHex(last[3]));
        assertThat(openssl("pkeyutl -verify -pubin -inkey public.pem -sigfile signature" + SIGNER))
                .contains("Signature Verified Successfully");
        assertThat(PrintLogReader.read(log).faults()).isEmpty();
        assertThat(PrintLogReader.read(log).standing()).hasSize(3);

        String valid = text(PrintLog.FILE);
        Files.writeString(log, valid.replace(last[3], HEX.formatHex(signedByOpenssl(last[2]))));
        assertThat(PrintLogReader.read(log).faults()).isEmpty();
        Files.writeString(log, valid.replace(last[3], HEX.formatHex(signedByOpenssl(previousHash))));
        assertThat(PrintLogReader.read(log).faults()).singleElement().asString().contains("is not of key sm2:");
    }

    private void print(PrintSigner key, String day) throws Exception {
        LocalDate date = LocalDate.parse(day);
        try (PrintLog log = PrintLog.open(folder, "calx-1", PrintLog.whenFinal(date), key, ZoneOffset.UTC)) {
            log.print((int) date.toEpochDay(), "H800.CNY", "8.000000,6,8.000000,8.000000,quotes");
        }
    }

    @Test
    void aKeyOfAnotherCurveIsRejected() throws Exception {
        openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out other.pem");
        String other = openssl("pkey -in other.pem -pubout");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublicKeys.terms(other, 0, ""))
                .withMessageContaining("SM2");
        assertThatIOException()
                .isThrownBy(() -> PrintSigner.load(folder.resolve("other.pem")))
                .withMessageEndingWith("other.pem: not an Ed25519 or SM2 private key in PEM");
    }

    @Test
    void anApiKeySignsInOnceWithEachSignatureOfOpenssl() throws Exception {
        try (SdkVenue venue = new SdkVenue();
                HttpClient http = HttpClient.newHttpClient()) {
            venue.addKey("sm2-key", ApiKey.READ, PublicKeys.terms(text("public.pem"), 0, ""));
            long nowMs = System.currentTimeMillis();
            String query = venue.url() + "/api/v2/public/auth?grant_type=client_signature&client_id=sm2-key&timestamp="
                    + nowMs + "&signature=" + HEX.formatHex(signedByOpenssl(nowMs + "\nabc\n")) + "&nonce=";

            assertThat(get(http, query + "abd")).contains("invalid_credentials");
            assertThat(get(http, query + "abc")).contains("access_token");
            assertThat(get(http, query + "abc")).doesNotContain("access_token");
        }
    }

    private static String get(HttpClient http, String url) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
