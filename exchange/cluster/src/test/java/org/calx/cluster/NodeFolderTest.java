package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFolderTest {
    private static final Path KERNEL_LOCKS = Path.of("/proc/locks");

    @TempDir
    Path folder;

    /** A host does that when it sends its log to a new one. A backup would then open the running node as a stopped one. */
    @Test
    void aProcessThatAsksAboutItsOwnFolderKeepsTheLock() throws IOException {
        assumeTrue(Files.isReadable(KERNEL_LOCKS), "only Linux lists its locks");
        String lock;
        try (NodeFolder _ = NodeFolder.open(folder)) {
            lock = ":" + Files.getAttribute(folder.resolve("lock"), "unix:ino") + " ";
            assertThat(NodeFolder.isHeld(folder)).isTrue();
            assertThatThrownBy(() -> NodeFolder.open(folder)).isInstanceOf(FolderInUseException.class);

            assertThat(Files.readString(KERNEL_LOCKS)).contains(lock);
        }
        assertThat(NodeFolder.isHeld(folder)).isFalse();
        assertThat(Files.readString(KERNEL_LOCKS)).doesNotContain(lock);
    }
}
