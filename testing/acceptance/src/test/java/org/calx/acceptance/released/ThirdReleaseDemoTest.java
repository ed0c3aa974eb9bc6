package org.calx.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.calx.acceptance.process.DemoStatus;
import org.calx.app.InProcess;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The third release's demo had no {@code venue.conf}, and kept its node and its services' keys elsewhere than a venue does. */
class ThirdReleaseDemoTest {

    @TempDir
    Path folder;

    @Test
    void becomesAVenueAndKeepsItsKeysProductsAndStores() throws IOException {
        ReleaseFiles.THIRD.unpack("demo.zip", folder);
        Properties secrets = new Properties();
        secrets.load(new StringReader(Files.readString(folder.resolve("keys.properties"))));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        InProcess demo = Calx.start(out, err, "demo", "--http", 0, "--day", "1h", "--dir", folder);
        try {
            Poll.slowlyUntil(
                    "the demo", () -> text(out).contains("\n") || demo.exit().isDone());
            assertThat(text(out)).as(text(err)).startsWith("listening ");
            String url = text(out).lines().findFirst().orElseThrow().substring("listening ".length());
            try (Api api = new Api(url, "trader-1 trader-1 " + secrets.getProperty("trader-1"))) {
                assertThat(api.result("private/get_account_summary?currency=EUR")
                                .get("balance")
                                .asLong())
                        .isEqualTo(10_000_000);
                // That release numbered the products as it defined them; a new venue goes by the alphabet.
                JsonNode productIds = api.result("public/calx.get_venue").get("product_ids");
                assertThat(productIds.get("DEPEAK").asInt()).isEqualTo(6);
                assertThat(api.result("public/finance.get_funds").findValuesAsString("symbol"))
                        .containsExactly("H100-1X", "H100-2X", "H100-INV");
            }
            // Once this market trades, a power price can come under review, which fails the status as a whole.
            assertThat(DemoStatus.awaitStart(folder).out().lines().filter(line -> line.contains(" pid ")))
                    .hasSize(13)
                    .allMatch(line -> line.contains(" ready "))
                    .filteredOn(line -> line.startsWith("service-"))
                    .hasSize(8);
            assertThat(folder.resolve("run/service-finance.conf")).content().contains("services/finance/finance.db");
        } finally {
            demo.stop();
            demo.exit().join();
        }
        assertThat(demo.exit()).as(text(err)).isCompletedWithValue(0);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
