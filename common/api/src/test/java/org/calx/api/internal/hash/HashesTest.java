package org.calx.api.internal.hash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HashesTest {
    /** FIPS 180-2, appendix B.1. */
    private static final String SHA256_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    @Test
    void everyFormOfInputGivesThePublishedDigest(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("abc.txt"), "abc");

        assertThat(Hashes.sha256Hex("abc")).isEqualTo(SHA256_OF_ABC);
        assertThat(Hashes.sha256Hex(file)).isEqualTo(SHA256_OF_ABC);
        assertThat(Hashes.sha256("a".getBytes(UTF_8), "bc".getBytes(UTF_8)))
                .isEqualTo(HexFormat.of().parseHex(SHA256_OF_ABC));
    }

    /** RFC 4231, test case 2. */
    @Test
    void theHmacIsThePublishedOne() {
        assertThat(Hashes.hmacHex("Jefe", "what do ya want for nothing?"))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }
}
