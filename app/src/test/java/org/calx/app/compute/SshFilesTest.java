package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.grid.cli.SshCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command line writes for OpenSSH. */
class SshFilesTest {
    @Test
    void aPercentSignInAPathIsDoubled() {
        assertThat(new SshCommands(7, Path.of("/100%/key"), List.of("calx", "/100%/key")).config())
                .contains("IdentityFile \"/100%%/key\"", "ProxyCommand calx \"/100%%/key\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void writingTwiceIncludesOnceAndKeepsTheUsersLinkedFile(String encoding, @TempDir Path folder) throws IOException {
        Path own = Files.writeString(
                folder.resolve("dotfile"), Character.toString(0xFEFF) + "Host bär\r\n", Charset.forName(encoding));
        Files.createSymbolicLink(folder.resolve("config"), own);

        SshFiles.write(folder, "calx-box", "old");

        assertThat(SshFiles.write(folder, "calx-box", "new")).hasContent("new");
        assertThat(Files.readString(own)).isEqualTo("Include calx/*.conf\nHost bär\r\n");
    }
}
