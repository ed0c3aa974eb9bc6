package org.calx.acceptance.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;

/** Runs other people's programs, and installs those that come from PyPI. */
final class Tools {
    static final Path CLIENTS = Launcher.root().resolve("testing/acceptance/clients");

    private Tools() {}

    /** The {@code bin} of a virtual environment under {@code .build} that has {@code requirements.txt}. */
    static synchronized Path python() throws IOException, InterruptedException {
        assumeTrue(ForeignProgram.present("python3"), "python3 is not installed");
        Path build = Files.createDirectories(Launcher.root().resolve(".build"));
        Path home = build.resolve("clients");
        Path wanted = CLIENTS.resolve("requirements.txt");
        Path installed = home.resolve("requirements.txt");
        // Tests run in two processes, of which one at a time may install.
        try (FileChannel file = FileChannel.open(
                        build.resolve("clients.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            if (!Files.exists(installed) || Files.mismatch(installed, wanted) != -1) {
                run(build, "python3", "-m", "venv", "clients");
                run(home, home + "/bin/pip", "install", "-q", "--no-compile", "-r", wanted.toString());
                Files.copy(wanted, installed, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return home.resolve("bin");
    }

    /** Copies the files that Git would hand out, tracked or new, from these paths of the checkout. */
    static void copy(Path target, String... paths) throws IOException, InterruptedException {
        for (String path : paths) {
            for (String name : run(Launcher.root(), "git", "ls-files", "-co", "--exclude-standard", path)
                    .split("\n")) {
                Files.createDirectories(target.resolve(name).getParent());
                Files.copy(Launcher.root().resolve(name), target.resolve(name));
            }
        }
    }

    /** A new Git repository with these paths of the checkout. @return its URL */
    static String repository(Path target, String... paths) throws IOException, InterruptedException {
        copy(target, paths);
        run(target, "git", "init", "-q");
        run(target, "git", "add", ".");
        run(target, "git", "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "SDK");
        return "git+file://" + target;
    }

    static String run(Path folder, String... command) throws IOException, InterruptedException {
        return run(folder, Map.of(), command);
    }

    /** @return what it printed @throws AssertionError with that text if it fails */
    static String run(Path folder, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        ForeignProgram.Run run = ForeignProgram.run(folder, environment, command);
        assertThat(run.status()).as("%s", run.output()).isZero();
        return run.output();
    }
}
