package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverFolderTest {
    @TempDir
    Path folder;

    @Test
    void staysWhereItWasChosenWhateverRoomThereIsLater() throws IOException {
        assertThat(DriverFolder.of(folder)).isEqualTo(DriverFolder.choose(folder));
        Files.writeString(folder.resolve("driver-folder"), "disk");
        assertThat(DriverFolder.of(folder)).isEqualTo(folder.resolve("driver"));
        Files.writeString(folder.resolve("driver-folder"), "memory");
        assertThat(DriverFolder.of(folder).getParent()).isEqualTo(Path.of("/dev/shm"));
    }

    @Test
    void aCopyOfTheFolderHasItsOwn() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Files.writeString(folder.resolve("driver-folder"), "memory");
        Files.copy(folder.resolve("driver-folder"), copy.resolve("driver-folder"));
        assertThat(DriverFolder.of(copy)).isNotEqualTo(DriverFolder.of(folder));
    }
}
