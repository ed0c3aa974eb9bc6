package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.calx.bridge.tool.Anvil;
import org.calx.testkit.process.ForeignProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contracts, judged by outside tools from npm and PyPI. */
@Tag("long")
class ContractsTest {
    private static final Path FOLDER = Path.of("contracts");

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        if (!Files.isDirectory(FOLDER.resolve("node_modules"))) {
            run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
        }
    }

    private static String run(String... command) throws IOException, InterruptedException {
        ForeignProgram.Run run = ForeignProgram.run(FOLDER, Map.of("NO_COLOR", "1"), command);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    @Test
    void theShippedAbiAndBytecodeAreThoseOfTheSources() throws IOException, InterruptedException {
        assertThat(run("node", "compile.mjs", "--check")).doesNotContain("stale");
    }

    @Test
    void viemUsesThePublishedAbiAndSwapsBetweenTwoChains() throws IOException, InterruptedException {
        String noon = Long.toString(BridgedVenue.START.getEpochSecond());
        try (Anvil one = new Anvil(BridgedVenue.CACHE, "--timestamp", noon);
                Anvil two = new Anvil(BridgedVenue.CACHE, "--chain-id", "31338")) {
            assertThat(run("node", "test/client.mjs", one.url(), two.url())).contains("passed: swapBetweenChains");
        }
    }

    @Test
    void halmosProvesTheInvariantsAndRefutesTheFalseClaims() throws IOException, InterruptedException {
        String output = run("sh", "symbolic.sh").replaceAll("\\e\\[[0-9;]*m", "");
        List<String> verdicts = Pattern.compile("function ((check|refute)_\\w+)")
                .matcher(Files.readString(FOLDER.resolve("test/Invariants.sol")))
                .results()
                .map(claim -> ("check".equals(claim.group(2)) ? "[PASS] " : "[FAIL] ") + claim.group(1))
                .toList();
        assertThat(verdicts).hasSizeGreaterThan(10);
        assertThat(output).contains(verdicts).doesNotContain("WARNING");
    }
}
