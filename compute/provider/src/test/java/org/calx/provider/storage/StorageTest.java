package org.calx.provider.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.grid.state.Digests;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no server. {@code TrainingStoryTest} uses a real one. */
class StorageTest {
    @TempDir
    Path folder;

    /** The example "Get Bucket (List Objects)" of Amazon S3's reference for Signature Version 4. */
    @Test
    void aRequestIsSignedAsInAmazonsExample() {
        S3Login login =
                new S3Login("", "us-east-1", "AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", "");

        assertThat(login.access()
                        .sign(
                                "GET",
                                URI.create("https://examplebucket.s3.amazonaws.com/?max-keys=2&prefix=J"),
                                Digests.hex(""),
                                Instant.parse("2013-05-24T00:00:00Z"))
                        .get("authorization"))
                .endsWith("Signature=34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7");
    }

    /** The addresses are literals, so nothing is looked up or called. */
    @Test
    void onlyAPublicServerWithHttpsOrAnAllowedOneIsAdmitted() throws IOException {
        StorageRules rules = new StorageRules(List.of("http://127.0.0.1:9000"), List.of("203.0.113.0/25"));

        assertThat(rules.admit("http://127.0.0.1:9000/")).hasPort(9000);
        assertThat(rules.admit("https://203.0.113.128:443")).hasToString("https://203.0.113.128");
        for (String url : List.of(
                "https://127.0.0.1:9001", "https://10.1.2.3", "https://203.0.113.127", "http://203.0.113.128")) {
            assertThatThrownBy(() -> rules.admit(url)).hasMessageContaining("only by HTTPS at public addresses");
        }
        assertThatThrownBy(() -> rules.admit("https://203.0.113.128", "10.1.2.3"))
                .hasMessageContaining("only by HTTPS at public addresses");
        assertThatThrownBy(() -> rules.admit("http://127.0.0.1:9000", "10.1.2.3"))
                .hasMessageContaining("only by HTTPS at public addresses");
        assertThatThrownBy(() -> S3.inside(folder, "a/../../b")).isInstanceOf(InvalidJobException.class);
    }

    @Test
    void anArchiveYieldsItsFilesWithLongNamesAndNamesItsLinks() throws Exception {
        String longName = "a".repeat(150);
        Files.writeString(folder.resolve(longName), "x".repeat(513));
        Files.writeString(Files.createDirectory(folder.resolve("b")).resolve("empty"), "");
        Files.createSymbolicLink(folder.resolve("c"), Path.of(longName));
        byte[] tar = Tools.system()
                .attempt(List.of("tar", "-cf", "-", "-C", folder.toString(), "."), "")
                .output();
        Map<String, String> files = new HashMap<>();

        List<String> links = TarFiles.read(
                new ByteArrayInputStream(tar),
                (name, content, bytes) -> files.put(name, new String(content.readNBytes((int) bytes), UTF_8)));

        assertThat(files).isEqualTo(Map.of(longName, "x".repeat(513), "b/empty", ""));
        assertThat(links).containsExactly("c");
    }
}
