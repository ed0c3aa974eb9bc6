package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;

/** The archive of {@code calx package}, built once for a run of {@code calx test} and unpacked once for all tests of a JVM. */
final class Installation {
    /** It links a runtime, trains it and compresses it twice, beside the other lanes of the run. */
    private static final Duration PACKING_TIMEOUT = Duration.ofMinutes(15);

    private static Path home;
    private static Path archiveFile;
    private static Path debianPackage;

    private Installation() {}

    /** The unpacked folder. */
    static synchronized Path home() throws IOException {
        Launcher.assumePackaged();
        assumeTrue(
                "Linux".equals(System.getProperty("os.name")) && "amd64".equals(System.getProperty("os.arch")),
                "packages are for Linux on x86-64");
        if (home == null) {
            Path folder = Files.createTempDirectory("calx-installed");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));
            String archive = archive(Path.of(System.getProperty("calx.scratch", folder.toString())));
            assertThat(archive).matches(".*/calx-[^/]*-linux-x64\\.tar\\.gz");
            archiveFile = Path.of(archive);
            debianPackage = Path.of(archive.replaceFirst("calx-([^/]*)-linux-x64\\.tar\\.gz$", "calx_$1_amd64.deb"));
            try (Running tar = run(folder, Map.of(), Path.of("/bin/tar"), "-xzf", archive)) {
                assertThat(tar.exitCode()).as("%s", tar.errors()).isZero();
            }
            home = folder.resolve(
                    Path.of(archive.replaceFirst("\\.tar\\.gz$", "")).getFileName());
        }
        return home;
    }

    /** The archive itself. */
    static synchronized Path archive() throws IOException {
        home();
        return archiveFile;
    }

    /** The Debian package beside the archive. */
    static synchronized Path debianPackage() throws IOException {
        home();
        return debianPackage;
    }

    /** Packs into this folder, unless another test JVM has done so. @return the archive's path */
    private static String archive(Path folder) throws IOException {
        Path packed = folder.resolve("package.txt");
        try (FileChannel file = FileChannel.open(
                        folder.resolve("package.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            if (!Files.exists(packed)) {
                try (Running packing =
                        Launcher.start(Map.of("CALX_PACKAGE_LEVEL", "1"), "package", "--out", folder.toString())) {
                    assertThat(packing.exitCode(PACKING_TIMEOUT))
                            .as("%s", packing.errors())
                            .isZero();
                    Files.writeString(packed, packing.output().getFirst());
                }
            }
            return Files.readString(packed);
        }
    }

    /** Starts a program in a folder that is also its home. It sees no other environment than the system's programs and what is given. */
    static Running run(Path folder, Map<String, String> environment, Path program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "HOME", folder.toString()));
        builder.environment().putAll(environment);
        try {
            return new Running(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
