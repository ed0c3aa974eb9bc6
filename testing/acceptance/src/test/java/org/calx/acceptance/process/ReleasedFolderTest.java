package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Every later build opens the data folder of a released one whole. {@code released/1c0c8ae/demo.zip} is the folder of that
 * build's demo, killed while it traded; the files beside it are what the same build then printed of it.
 */
@Tag("system")
class ReleasedFolderTest {
    private static final String RELEASED = "/released/1c0c8ae/";

    @TempDir
    Path temporary;

    private Path data;

    private void unpack(String name) throws IOException {
        data = temporary.resolve("data");
        try (ZipInputStream zip = new ZipInputStream(resource(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                if (!entry.isDirectory()) {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--debug", "--from-log"})
    void hasTheDigestOfThen(String option) throws IOException {
        unpack("demo.zip");
        assertThat(Calx.output("digest", "--dir", data, option).lines())
                .containsExactly(text("digest.txt").strip());
    }

    @Test
    void hasTheOrdersPositionsAndBalancesOfThen() throws IOException {
        Path out = temporary.resolve("out");
        unpack("demo.zip");
        Calx.output("export", "--dir", data, "--out", out);
        for (String table : new String[] {"orders.csv", "positions.csv", "balances.csv"}) {
            assertThat(out.resolve(table)).content().as(table).isEqualTo(text(table));
        }
    }

    @Test
    void goesOnTradingWithTheKeysAndOrdersOfThen() throws IOException {
        Launcher.assumePackaged();
        unpack("demo.zip");
        try (Running demo = Launcher.start("demo", "--http", "0", "--day", "1h", "--dir", data.toString())) {
            String url = demo.awaitLine("listening ");
            try (Api api = new Api(url, demo.awaitLine("key "))) {
                JsonNode orders = api.result("private/get_open_orders_by_currency?currency=H100");
                assertThat(orders.findValuesAsString("label")).containsExactlyInAnyOrder("resting", "resting-sell");
                JsonNode positions = api.result("private/get_positions?currency=H100");
                assertThat(positions.findValuesAsString("instrument_name")).containsExactly("H100-31DEC26");
                assertThat(positions.get(0).get("size").asInt()).isEqualTo(7);
            }
            demo.terminate();
            assertThat(demo.exitCode()).isZero();
        }
    }

    /** Its compute market is halted, and no change of its rules can be made without the second operator. */
    @Test
    void aDemoWithTwoOperatorsGoesOnAndEndsByItself() throws IOException {
        unpack("venue/folder.zip");
        Path json = temporary.resolve("report.json");

        String output = Calx.output("demo", "--http", 0, "--for", "1s", "--dir", data, "--json", json);

        assertThat(output).startsWith("listening ").contains("\nEnded: ");
        JsonNode report = JsonMapper.shared().readTree(json);
        assertThat(Calx.output(
                                "digest",
                                "--dir",
                                data,
                                "--event",
                                report.get("lastEvent").asLong())
                        .lines())
                .contains(report.get("stateDigest").asString());
    }

    private static InputStream resource(String name) {
        return ReleasedFolderTest.class.getResourceAsStream(RELEASED + name);
    }

    private static String text(String name) throws IOException {
        try (InputStream bytes = resource(name)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
