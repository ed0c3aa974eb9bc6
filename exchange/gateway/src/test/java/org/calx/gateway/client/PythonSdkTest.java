package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the Python SDK outside the checkout and runs its tests against a gateway. */
class PythonSdkTest {
    @Test
    void installsAndTrades(@TempDir Path folder) throws Exception {
        assumeTrue(ForeignProgram.present("python3"), "python3 is not installed");
        succeed(
                folder,
                Map.of(),
                "cp",
                "-R",
                Launcher.root().resolve("sdk/python").toString(),
                "source");
        succeed(folder, Map.of(), "python3", "-m", "pip", "install", "-q", "--target", "installed", "./source");
        try (GatewayVenue venue = new GatewayVenue()) {
            Map<String, String> environment = Map.of(
                    "PYTHONPATH",
                    folder.resolve("installed").toString(),
                    "CALX_URL",
                    "http://127.0.0.1:" + URI.create(venue.url()).getPort(),
                    "CLIENT_ID",
                    GatewayVenue.KEY,
                    "CLIENT_SECRET",
                    GatewayVenue.SECRET);
            assertThat(succeed(folder, environment, "python3", "-m", "unittest", "discover", "source/tests"))
                    .containsPattern("Ran [1-9]");
        }
    }

    private static String succeed(Path folder, Map<String, String> environment, String... command) throws Exception {
        ForeignProgram.Run run = ForeignProgram.run(folder, environment, command);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }
}
