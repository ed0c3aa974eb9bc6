package org.calx.service.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.calx.app.UserError;
import org.calx.support.internal.keys.LaterKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRotationTest {
    private Path file;
    private Vault running;
    private Vault withOldFile;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        file = folder.resolve("notes.key");
        running = Vault.load(file, Optional.empty(), "notes");
        withOldFile = Vault.load(Files.copy(file, folder.resolve("old.key")), Optional.empty(), "notes");
    }

    @Test
    void oldRowsStayReadableAndTheOldKeyOpensNoNewOne() throws IOException {
        byte[] before = running.seal("row", "Ada");
        LaterKeys.add(file, Instant.EPOCH);
        byte[] after = running.seal("row", "Bob");

        Vault restarted = Vault.load(file, Optional.of(withOldFile.check()), "notes");
        assertThat(restarted.open("row", before)).isEqualTo("Ada");
        assertThat(restarted.open("row", after)).isEqualTo("Bob");
        assertThat(restarted.index("name", "Ada")).isEqualTo(withOldFile.index("name", "Ada"));
        assertThatThrownBy(() -> withOldFile.open("row", after)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void duringTheOverlapAHostWithoutTheNewKeyReadsEverything() throws IOException {
        LaterKeys.add(file, Instant.now().plus(Duration.ofDays(1)));
        assertThat(withOldFile.open("row", running.seal("row", "Ada"))).isEqualTo("Ada");
    }

    @Test
    void retirementKeepsDigestsAndTheNewestKeyOnly() throws IOException {
        byte[] first = running.seal("row", "Ada");
        for (int round = 0; round < 2; round++) {
            byte[] old = running.seal("row", "Ada");
            String oldId = running.keyId();
            LaterKeys.add(file, Instant.EPOCH);
            byte[] renewed = running.reseal("row", old).orElseThrow();
            assertThatThrownBy(() -> running.retireOldKeys(oldId)).isInstanceOf(UserError.class);
            running.retireOldKeys(running.keyId());

            Vault restarted = Vault.load(file, Optional.of(withOldFile.check()), "notes");
            assertThat(restarted.open("row", renewed)).isEqualTo("Ada");
            assertThat(restarted.reseal("row", renewed)).isEmpty();
            assertThat(restarted.hasOldKeys()).isFalse();
            assertThat(restarted.index("name", "Ada")).isEqualTo(withOldFile.index("name", "Ada"));
            assertThatThrownBy(() -> restarted.open("row", old)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> restarted.open("row", first)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(file)
                .content()
                .doesNotContain(Files.readString(file.resolveSibling("old.key")).strip());

        Files.write(file, Files.readAllLines(file).subList(0, 1));
        assertThatThrownBy(() -> Vault.load(file, Optional.empty(), "notes")).hasMessageContaining("cut short");
    }

    @Test
    void aFileThatIsCutWithinANewKeyIsRejected() throws IOException {
        int firstKeyChars = Files.readString(file).length();
        LaterKeys.add(file, Instant.EPOCH);
        String text = Files.readString(file).strip();
        for (int end = firstKeyChars + 1; end < text.length(); end++) {
            Files.writeString(file, text.substring(0, end));
            assertThatThrownBy(() -> Vault.load(file, Optional.empty(), "notes"))
                    .isInstanceOf(UserError.class);
        }
    }
}
