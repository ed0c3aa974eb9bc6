package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The plain demo skips from expiry to expiry, which still opens, fixes and settles every date, and is then resumed. */
@Tag("long")
class DemoYearTest {
    private static final int DAYS = Integer.getInteger("calx.demo.days", 365);

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void everyPartWorksAfterAYearAndAResume() throws IOException {
        Launcher.assumePackaged();
        LocalDate end;
        try (Running demo = start();
                Api api = new Api(demo.awaitLine("listening "), demo.awaitLine("key "))) {
            end = businessDate(api).plusDays(DAYS);
            skipTo(end, api);
            DemoStatus.stopWithoutErrors(demo);
        }
        try (Running demo = start()) {
            String url = demo.awaitLine("listening ");
            String key = demo.awaitLine("key ");
            try (Api api = new Api(url, key)) {
                assertThat(businessDate(api)).isAfterOrEqualTo(end);
                DemoScenes scenes = new DemoScenes(api);
                List.of("split_order", "informed_flow", "spoofing", "node_failure", "member_default", "index_jump")
                        .forEach(scenes::play);
                scenes.awaitFigures();
                DemoRenting visitor = new DemoRenting(url, key, api);
                visitor.findsLoansAndUnitsOnOffer();
                visitor.usesAnInstanceOfEachTemplate();
            }
            DemoStatus.stopWithoutErrors(demo);
        }
    }

    private Running start() {
        return Launcher.start(
                "demo", "--http", "0", "--dir", folder.resolve("demo").toString());
    }

    private static void skipTo(LocalDate end, Api api) {
        while (businessDate(api).isBefore(end)) {
            LocalDate date = businessDate(api);
            Poll.slowlyUntil("the date after " + date, () -> {
                JsonNode clock = api.result("public/calx.get_venue").get("demo_clock");
                if (!clock.get("skipping").asBoolean()) {
                    api.result("private/calx.set_demo_clock?skip_to_expiry=true");
                }
                return businessDate(api).isAfter(date);
            });
        }
    }

    private static LocalDate businessDate(Api api) {
        return LocalDate.parse(api.result("public/calx.get_venue")
                .at("/business_dates/COMPUTE")
                .asString());
    }
}
