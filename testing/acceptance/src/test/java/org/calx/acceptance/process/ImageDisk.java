package org.calx.acceptance.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;

/** An ext4 file system in an image file of its own, which can be filled up and can lose power. */
final class ImageDisk implements AutoCloseable {
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587dL;
    private static final int WITHOUT_FLUSH = 2;
    private static final int READ_ONLY = 0;
    private static final String MOUNT = "mount -o loop \"$1\" \"$2\"";

    /** Well above the gibibyte that a venue reserves for its log, or {@code calx status} fails. The image is sparse. */
    private static final String SIZE = "4G";

    private final Path image;
    private final Path root;

    /** Creates and mounts it in a folder, or skips the test. */
    ImageDisk(Path folder) throws IOException {
        image = Files.createFile(folder.resolve("disk.img")).toRealPath();
        root = Files.createDirectory(folder.resolve("disk")).toRealPath();
        try (Running mount = shell("truncate -s " + SIZE + " \"$1\" && mkfs.ext4 -q -m 0 -b 4096 \"$1\" && " + MOUNT)) {
            assumeTrue(
                    mount.exitCode() == 0,
                    () -> "cannot mount a disk image; run as root, with loop devices and e2fsprogs: " + mount.errors());
        }
    }

    Path root() {
        return root;
    }

    /** Takes every free block. Syncing frees those that the kernel had only reserved, hence the second round. */
    void fill() {
        run("""
                for n in 1 2; do
                  fallocate -l %s "$2/filler-$n"
                  cat /dev/zero >"$2/filler-rest-$n"
                  sync -f "$2"
                done""".formatted(SIZE));
    }

    void makeRoom() {
        run("rm \"$2\"/filler-*");
    }

    /**
     * The file system stops at once, and loses all that was not synced.
     *
     * @param unsynced a new file, which is written at the last moment, since the kernel may flush a file whenever it likes
     */
    void cutPower(Path unsynced) {
        // On any other file system this would stop the machine's own disk.
        assertThat(run("losetup -nO BACK-FILE \"$(findmnt -no SOURCE --mountpoint \"$2\")\""))
                .isEqualTo(image.toString());
        MethodHandle ioctl = function("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS));
        MethodHandle open = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
        MethodHandle close = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) open.invoke(arena.allocateFrom(root.toString()), READ_ONLY);
            Files.writeString(unsynced, "only in memory");
            int result = (int) ioctl.invoke(descriptor, EXT4_IOC_SHUTDOWN, arena.allocateFrom(JAVA_INT, WITHOUT_FLUSH));
            close.invoke(descriptor);
            assertThat(result).as("EXT4_IOC_SHUTDOWN").isZero();
        } catch (Throwable e) {
            throw new AssertionError("the power was not cut", e);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor type) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type);
    }

    /**
     * Mounts what has reached the image, as after a boot. No process may have a file open on it.
     *
     * <p>A mount namespace that began meanwhile keeps the stopped file system alive, with its unsynced data. Mounting the same file
     * would join that one, so a copy takes the image's place.
     */
    void reboot() {
        run("umount \"$2\" && cp --sparse=always \"$1\" \"$1.next\" && mv \"$1.next\" \"$1\" && " + MOUNT);
    }

    private Running shell(String script) {
        return Launcher.shell(Map.of(), "PATH=$PATH:/usr/sbin:/sbin\n" + script, image.toString(), root.toString());
    }

    private String run(String script) {
        try (Running shell = shell(script)) {
            assertThat(shell.exitCode()).as("%s: %s", script, shell.errors()).isZero();
            return String.join("\n", shell.output());
        }
    }

    @Override
    public void close() {
        run("umount --lazy \"$2\"");
    }
}
