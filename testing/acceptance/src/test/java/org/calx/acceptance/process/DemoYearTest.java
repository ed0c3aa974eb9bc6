package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.report.Ports;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The demo skips from expiry to expiry and trades for one day after each, and is then resumed. It opens, fixes and settles every
 * business date with all its services.
 */
@Tag("long")
class DemoYearTest {
    private static final int DAYS = Integer.getInteger("calx.demo.days", 365);

    /** Most of a skipped day's work is for each contract, so the test lists about a third of them, of every product. */
    private static final String FEWER_CONTRACTS = """
            # Your own settings below this line are kept, and override those above.
            markets.COMPUTE.months {
              A100 { count = 6, quarters = 1, years = 0 }
              B200.options { months = 1, strikes = 1 }
              H100 { options.strikes = 2, future-options.strikes = 1 }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void everyPartWorksAfterAYearAndAResume() throws IOException {
        Launcher.assumePackaged();
        // The demo replaces the addresses, and keeps the rest.
        Files.writeString(
                Files.createDirectory(folder.resolve("demo")).resolve("venue.conf"),
                "http = \"127.0.0.1:0\", nodes = [\"127.0.0.1:%d\"]\n".formatted(Ports.next()) + FEWER_CONTRACTS);
        LocalDate end;
        try (Running demo = start()) {
            String url = demo.awaitLine("listening ");
            String key = demo.awaitLine("key ");
            try (Api api = new Api(url, key)) {
                end = businessDate(api).plusDays(DAYS);
                skipTo(end, api);
                listsTheMonthsFrom(end, api);
                // A resume registers the providers again, and so would hide grades that have expired.
                offersEveryPart(new DemoRenting(url, key, api));
            }
            DemoStatus.stopWithoutErrors(demo);
        }
        try (Running demo = start()) {
            String url = demo.awaitLine("listening ");
            String key = demo.awaitLine("key ");
            try (Api api = new Api(url, key)) {
                assertThat(businessDate(api)).isAfterOrEqualTo(end);
                DemoScenes scenes = new DemoScenes(api);
                DemoScenes.BUTTONS.forEach(scenes::play);
                DemoRenting visitor = new DemoRenting(url, key, api);
                offersEveryPart(visitor);
                visitor.usesAnInstanceOfEachTemplate();
            }
            DemoStatus.stopWithoutErrors(demo);
        }
    }

    private static void offersEveryPart(DemoRenting visitor) {
        new DemoScenes(visitor.api()).awaitFigures();
        visitor.findsLoansAndUnitsOnOffer();
        visitor.pricesFollowTheIndex();
    }

    /** Unlike the tests' other processes, this one runs long enough to gain from the optimising compiler. */
    private Running start() {
        return Launcher.start(
                Map.of("CALX_JAVA_OPTS", ""),
                "demo",
                "--http",
                "0",
                "--dir",
                folder.resolve("demo").toString());
    }

    private static void skipTo(LocalDate end, Api api) {
        while (businessDate(api).isBefore(end)) {
            api.result("private/calx.set_demo_clock?day_ms=5000&skip_to_expiry=true");
            // The last of these dates is traded, since a skip ends at an opening.
            do {
                LocalDate date = businessDate(api);
                Poll.slowlyUntil(
                        "the date after " + date, () -> businessDate(api).isAfter(date));
            } while (api.result("public/calx.get_venue")
                    .at("/demo_clock/skipping")
                    .asBoolean());
        }
        api.result("private/calx.set_demo_clock?day_ms=60000");
    }

    /** The demo lists six months of H100, and a month expires within a week of its last day. */
    private static void listsTheMonthsFrom(LocalDate date, Api api) {
        assertThat(api.result("public/get_instruments?currency=H100&kind=future")
                        .valueStream()
                        .filter(future ->
                                future.get("instrument_name").asString().matches("H100-\\d{2}[A-Z]{3}\\d{2}"))
                        .map(future -> Instant.ofEpochMilli(
                                future.get("expiration_timestamp").asLong()))
                        .map(expiry -> LocalDate.ofInstant(expiry, ZoneOffset.UTC)))
                .hasSizeGreaterThanOrEqualTo(6)
                .allMatch(expiry -> expiry.isAfter(date.minusWeeks(1)));
    }

    private static LocalDate businessDate(Api api) {
        return LocalDate.parse(api.result("public/calx.get_venue")
                .at("/business_dates/COMPUTE")
                .asString());
    }
}
