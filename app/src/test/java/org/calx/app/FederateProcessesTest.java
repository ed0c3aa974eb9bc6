package org.calx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.SigningKey;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
class FederateProcessesTest {
    private static final int PROVIDERS = 5;

    @TempDir
    Path folder;

    /** With one price of one model from each provider, ridge gives the intercept and the model each the sum of logs over 2n + 1. */
    @Test
    void fiveProcessesGetThePooledFit() throws IOException {
        Launcher.assumePackaged();
        StringBuilder text = new StringBuilder("models = [H100], from = 2026-03-01, until = 2026-03-31\n");
        for (int provider = 1; provider <= PROVIDERS; provider++) {
            String key = SigningKey.open(folder.resolve(provider + ".pem"))
                    .publicKey()
                    .hex();
            text.append("group.p").append(provider).append(" = \"").append(key).append("\"\n");
            Files.writeString(
                    folder.resolve(provider + ".csv"),
                    "\uFEFFDate;Model;Price\r\n09.03.2026;h100;" + provider + ",0\r\n");
        }
        String plan = Files.writeString(folder.resolve("plan.conf"), text).toString();
        List<Running> all = new ArrayList<>();
        try {
            Running server = Launcher.start("federate", "serve", "--plan", plan, "--port", "0", "--timeout", "2m");
            all.add(server);
            Poll.until(
                    "the coordinator listens", () -> server.errors().toString().contains("listening"));
            String url = server.errors().stream()
                    .filter(line -> line.contains("listening"))
                    .findFirst()
                    .orElseThrow()
                    .replaceFirst(".* ", "");
            for (int provider = 1; provider <= PROVIDERS; provider++) {
                String own = folder.resolve(String.valueOf(provider)).toString();
                all.add(Launcher.start(
                        "federate",
                        "join",
                        "--plan",
                        plan,
                        "--url",
                        url,
                        "--key",
                        own + ".pem",
                        "--input",
                        own + ".csv"));
            }
            for (Running process : all) {
                assertThat(process.exitCode()).as("%s", process.errors()).isZero();
                JsonNode report = JsonMapper.shared().readTree(String.join("\n", process.output()));
                assertThat(report.at("/coefficients/models/H100").asDouble())
                        .isCloseTo(Math.log(120) / 11, within(1e-6));
                assertThat(report.path("withheld").toString()).isEqualTo("[\"H100 spot\"]");
            }
        } finally {
            all.forEach(Running::close);
        }
    }
}
