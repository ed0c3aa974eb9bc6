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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Every later build opens the data folder of a released one whole. {@code released/1c0c8ae/demo.zip} is the folder of that
 * build's demo, killed while it traded; the files beside it are what the same build then printed of it.
 */
class ReleasedFolderTest {
    private static final String RELEASED = "/released/1c0c8ae/";

    @TempDir
    Path temporary;

    private Path data;

    @BeforeEach
    void unpack() throws IOException {
        Launcher.assumePackaged();
        data = temporary.resolve("data");
        try (ZipInputStream zip = new ZipInputStream(resource("demo.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--debug", "--from-log"})
    void hasTheDigestOfThen(String option) throws IOException {
        try (Running digest = Launcher.start("digest", "--dir", data.toString(), option)) {
            assertThat(digest.exitCode()).as("%s", digest.errors()).isZero();
            assertThat(digest.output()).containsExactly(text("digest.txt").strip());
        }
    }

    @Test
    void hasTheOrdersPositionsAndBalancesOfThen() throws IOException {
        Path out = temporary.resolve("out");
        try (Running export = Launcher.start("export", "--dir", data.toString(), "--out", out.toString())) {
            assertThat(export.exitCode()).as("%s", export.errors()).isZero();
        }
        for (String table : new String[] {"orders.csv", "positions.csv", "balances.csv"}) {
            assertThat(out.resolve(table)).content().as(table).isEqualTo(text(table));
        }
    }

    @Test
    void goesOnTradingWithTheKeysAndOrdersOfThen() {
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

    private static InputStream resource(String name) {
        return ReleasedFolderTest.class.getResourceAsStream(RELEASED + name);
    }

    private static String text(String name) throws IOException {
        try (InputStream bytes = resource(name)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
