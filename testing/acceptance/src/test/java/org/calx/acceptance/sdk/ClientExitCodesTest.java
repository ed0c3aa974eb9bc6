package org.calx.acceptance.sdk;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.process.ToolCache;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java and the Python client run one table of cases at a venue. The codes are those of {@code docs/reference/cli.md}. */
@Tag("long")
class ClientExitCodesTest {
    private static final String JAVA = "\"$ROOT/calx\"";
    private static final String PYTHON = "\"$PYTHON\" -c 'from calx._command import main; raise SystemExit(main())'";
    private static final String MEASURED = "measured n1: 900.0 3000.0\nmeasured n2: 900.0 3000.0\n";

    /** A shell command, and how the provider ends the job that it starts. */
    private record Case(int exitCode, String command, int jobExitCode, String jobOutput) {
        Case(int exitCode, String command) {
            this(exitCode, command, 0, "");
        }
    }

    private static final List<Case> CASES = List.of(
            new Case(0, "calx lease rent --gpus H100:1 --hours 2 --yes"),
            new Case(0, "calx lease check 1", 0, MEASURED),
            new Case(1, "calx lease check 1", 0, "No module named 'torch'\n"),
            new Case(7, "calx job run job.yaml --lease 1 --yes", 7, ""),
            new Case(1, "echo no | calx lease rent --gpus H100:1 --hours 1"),
            new Case(1, "export CLIENT_SECRET=wrong; calx volume list"),
            new Case(1, "calx instance start big --gpus H100:8 --image ubuntu --yes"),
            new Case(2, "unset CLIENT_ID CLIENT_SECRET; calx volume list"),
            new Case(2, "calx volume list --url ftp://127.0.0.1"),
            new Case(2, "calx job run job.yaml --lease 1 --env NOT_EXPORTED"),
            new Case(2, "calx job run misspelt.yaml --lease 1"),
            new Case(3, "calx job run missing.yaml"),
            new Case(3, "calx job download 1 results"),
            new Case(3, "calx lease show 99"),
            new Case(0, "calx job show 1"),
            new Case(3, "calx job show 99"),
            new Case(3, "calx volume put corpus missing"),
            new Case(5, "calx volume list --url $URL_WITHOUT_COMPUTE"));

    @Test
    void bothClientsExitAlike(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("job.yaml"), "command: train\n");
        Files.writeString(folder.resolve("misspelt.yaml"), "comand: train\n");
        Map<String, String> environment = new HashMap<>(Map.of(
                "ROOT", Launcher.root().toString(),
                "PYTHON", ToolCache.python("sdk", List.of("typing-extensions>=4.6", "websockets>=15")) + "/python",
                "PYTHONPATH", Launcher.root() + "/sdk/python/src",
                "PYTHONPYCACHEPREFIX", folder + "/cache",
                "XDG_CONFIG_HOME", folder.toString()));
        SoftAssertions softly = new SoftAssertions();
        try (SdkVenue venue = SdkVenue.withServices(folder);
                SdkVenue plain = new SdkVenue()) {
            environment.put("URL_WITHOUT_COMPUTE", plain.url());
            environment.putAll(venue.environment());
            venue.act("offer-gpus");
            for (Case each : CASES) {
                for (String client : List.of(JAVA, PYTHON)) {
                    String script = "cd \"$1\"; calx() { " + client + " \"$@\"; }; " + each.command;
                    try (Running command = Launcher.shell(environment, script, folder.toString())) {
                        Poll.slowlyUntil(script + " has ended", () -> {
                            venue.endJobs(each.jobExitCode, each.jobOutput);
                            return !command.isAlive();
                        });
                        softly.assertThat(command.exitCode())
                                .as("%s%n%s", script, command.errors())
                                .isEqualTo(each.exitCode);
                    }
                }
            }
        }
        softly.assertAll();
    }
}
