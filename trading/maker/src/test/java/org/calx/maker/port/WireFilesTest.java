package org.calx.maker.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WireFilesTest {
    private static final int MOST_BYTES = 4_000;

    @TempDir
    Path folder;

    @Test
    void theFolderKeepsItsSizeAndASessionItsBeginningAndEnd() throws IOException {
        Files.writeString(folder.resolve("2000-01-01T00-00-00Z.000001.wire"), "old\n".repeat(250));
        Path other = Files.writeString(folder.resolve("notes.txt"), "none of its business");
        try (WireFiles files = new WireFiles(folder, MOST_BYTES)) {
            for (int i = 0; i < 200; i++) {
                files.add("%099d".formatted(i));
                assertThat(written().length()).isLessThanOrEqualTo(MOST_BYTES);
            }
            files.add("x".repeat(MOST_BYTES));
        }

        assertThat(written())
                .startsWith("%099d\n".formatted(0))
                .endsWith("%099d\n# a line of 4001 bytes is left out\n".formatted(199));
        assertThat(other).exists();
    }

    private String written() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".wire"))
                    .sorted()
                    .toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    @Test
    void anyTextIsOneLineAndComesBack() {
        WireLine line = new WireLine(1_500_000_001, WireLine.Kind.HEARD, "58=a|b\\n\r\n\u000110=é\\");

        assertThat(line).hasToString("1970-01-01T00:00:01.500000001Z < 58=a\\|b\\\\n\\r\\n|10=é\\\\");
        assertThat(WireLine.of(line.toString())).isEqualTo(line);
    }
}
