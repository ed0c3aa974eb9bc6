package org.calx.app.internal.threshold;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;

/** Builds and tests the optional program. */
final class FrostBuild {
    private static final Path SOURCE = Launcher.root().resolve("packaging/frost");

    private FrostBuild() {}

    static Path program() {
        cargo("build");
        return SOURCE.resolve("target/debug/calx-frost");
    }

    static void cargo(String command) {
        ForeignProgram.assumeOnPath("cargo");
        run("cd \"$1\" && exec cargo \"$2\" --locked --target-dir target", SOURCE.toString(), command);
    }

    static void run(String script, String... arguments) {
        try (Running shell = Launcher.shell(Map.of(), script, arguments)) {
            assertThat(shell.exitCode(Duration.ofMinutes(20)))
                    .as("%s%s", shell.output(), shell.errors())
                    .isZero();
            shell.output().forEach(System.out::println);
        }
    }
}
