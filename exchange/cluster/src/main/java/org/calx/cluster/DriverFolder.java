package org.calx.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Where a node's media driver keeps its buffers: in shared memory where that has room, else beside the data. The choice is
 * made when a node starts and written down, since room comes and goes and tools have to look in the same place.
 */
final class DriverFolder {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long LEAST_SHARED_MEMORY = 512L * 1024 * 1024;
    private static final String CHOICE = "driver-folder";
    private static final String IN_MEMORY = "memory";
    private static final String BESIDE_DATA = "disk";

    private DriverFolder() {}

    /** Chooses for a node that starts in this folder. */
    static Path choose(Path directory) throws IOException {
        String choice = fitting();
        Files.writeString(directory.resolve(CHOICE), choice);
        return named(choice, directory);
    }

    /** What was last chosen for the node in this folder; if nothing is written down, what would be chosen now. */
    static Path of(Path directory) throws IOException {
        Path choice = directory.resolve(CHOICE);
        return named(Files.isRegularFile(choice) ? Files.readString(choice) : fitting(), directory);
    }

    private static String fitting() {
        File shared = SHARED_MEMORY.toFile();
        boolean roomy = shared.isDirectory() && shared.canWrite() && shared.getUsableSpace() >= LEAST_SHARED_MEMORY;
        return roomy ? IN_MEMORY : BESIDE_DATA;
    }

    /** In memory under a name of the folder's own, so that a copy of the folder has another one. */
    private static Path named(String choice, Path directory) {
        if (!choice.equals(IN_MEMORY)) {
            return directory.resolve("driver");
        }
        CRC32C name = new CRC32C();
        name.update(directory.toString().getBytes(StandardCharsets.UTF_8));
        return SHARED_MEMORY.resolve("calx-" + System.getProperty("user.name") + "-" + directory.getFileName() + "-"
                + Long.toHexString(name.getValue()));
    }
}
