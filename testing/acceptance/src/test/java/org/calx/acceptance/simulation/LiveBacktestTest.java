package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.app.Main;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The guide's strategy trades with an API key among random customers. The venue's trades are the judge of its backtest. */
@Tag("long")
class LiveBacktestTest extends HouseStory {
    private static final Path STRATEGY =
            Path.of("../../sdk/python/examples/strategies/inventory_skew.py").toAbsolutePath();
    private static final String FUTURE = "H100-30OCT26";
    private static final int ORDERS = 300;
    private static final int MAX_PAUSE_MS = 600;
    private static final Duration REACTION = Duration.ofSeconds(3);
    private static final double MARK = 2.5;

    /** The bounds that the manual states. */
    private static final double LOTS_PERCENT = 25;

    private static final double TICKS_PER_LOT = 0.25;

    private record Fill(long lots, double price) {
        double gainTicks() {
            return lots * (MARK - price) / 0.01;
        }
    }

    @Test
    void aBacktestOfTheRecordingIsWithinTheStatedBound() throws IOException {
        open();
        Client firm = customer(5_000_000);
        Client rival = customer(5_000_000);
        Client taker = customer(5_000_000);
        String config = config().toString();
        venue.parts().add("firm", Duration.ofMillis(20), () -> Main.execute("maker", "run", "--config", config));
        venue.runFor(REACTION);
        assertThat(venue.parts().log("firm")).contains("quotes, recording");
        trade(rival, taker);
        venue.runFor(REACTION);
        venue.parts().remove("firm");
        venue.calx("maker", "backtest", temp.resolve("live"), "--config", config, "--out", temp)
                .orThrow();

        List<Fill> live = liveFills(firm);
        List<Fill> simulated = Files.readAllLines(temp.resolve("fills.csv")).stream()
                .skip(1)
                .map(line -> line.split(","))
                .map(cells -> new Fill(Long.parseLong(cells[3]), Double.parseDouble(cells[4])))
                .toList();
        System.out.printf(
                "live: %d lots, %.0f ticks; backtest: %d lots, %.0f ticks%n",
                lots(live), gainTicks(live), lots(simulated), gainTicks(simulated));
        assertThat(lots(live)).isGreaterThan(ORDERS / 3);
        assertThat(lots(simulated)).isCloseTo(lots(live), withinPercentage(LOTS_PERCENT));
        assertThat(Math.abs(gainTicks(simulated) - gainTicks(live))).isLessThan(TICKS_PER_LOT * lots(live));
    }

    /** A rival joins, improves and cancels, so that the maker's place in the queue matters. */
    private void trade(Client rival, Client taker) {
        Random random = new Random(Seeds.get());
        for (int order = 0; order < ORDERS; order++) {
            int sign = random.nextBoolean() ? 1 : -1;
            int lots = 1 + random.nextInt(4);
            switch (random.nextInt(10)) {
                case 0 -> rival.call("private/cancel_all", "");
                case 1, 2, 3 -> send(rival, sign * lots, -sign * (1 + random.nextInt(2)), "good_til_cancelled");
                default -> send(taker, sign * lots, sign * (1 + random.nextInt(2)), "immediate_or_cancel");
            }
            venue.runFor(Duration.ofMillis(1 + random.nextInt(MAX_PAUSE_MS)));
        }
    }

    private static void send(Client client, int signedLots, int ticksFromMark, String timeInForce) {
        client.call(
                signedLots > 0 ? "private/buy" : "private/sell",
                "'instrument_name': '%s', 'amount': %d, 'price': %s, 'time_in_force': '%s'"
                        .formatted(
                                FUTURE,
                                Math.abs(signedLots),
                                BigDecimal.valueOf(MARK).add(BigDecimal.valueOf(ticksFromMark, 2)),
                                timeInForce));
    }

    private static List<Fill> liveFills(Client firm) {
        JsonNode page = firm.call("private/get_user_trades_by_currency", "'currency': 'H100', 'count': 1000");
        assertThat(page.get("has_more").asBoolean()).isFalse();
        return page.get("trades")
                .valueStream()
                .map(trade -> new Fill(
                        ("buy".equals(trade.get("direction").asString()) ? 1 : -1)
                                * trade.get("amount").asLong(),
                        trade.get("price").asDouble()))
                .toList();
    }

    private static long lots(List<Fill> fills) {
        return fills.stream().mapToLong(fill -> Math.abs(fill.lots())).sum();
    }

    private static double gainTicks(List<Fill> fills) {
        return fills.stream().mapToDouble(Fill::gainTicks).sum();
    }

    /** Python's timeout runs on the real clock, so it is long enough for a busy machine. */
    private Path config() throws IOException {
        JsonNode key = JsonMapper.shared()
                .readTree(venue.operate("key", "create", "--json", "--account", 1, "--scopes", "read,trade")
                        .orThrow());
        return Files.writeString(temp.resolve("maker.conf"), """
                venue { type = deribit, url = "%s/ws/api/v2", key = %s, secret = %s }
                products = [H100], futures.on = true, recordings = live, ops = "127.0.0.1:0"
                strategy { file = "%s", timeout = 10s }
                """.formatted(
                        venue.url().replace("http", "ws"), key.get("client_id"), key.get("client_secret"), STRATEGY));
    }
}
