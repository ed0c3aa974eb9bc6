package org.calx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.calx.testkit.venue.RandomMarket;
import org.calx.testkit.venue.ToldExchange;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TradeCountsTest {
    @TempDir
    Path folder;

    private final ToldExchange exchange = new ToldExchange();

    @Test
    void aViewThatBeginsAtAnImageNumbersTradesAsOneThatSawEverything() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        RandomMarket market = new RandomMarket(exchange, seed);
        for (int round = 0; round < 4; round++) {
            trade(market);
            exchange.pass(Duration.ofMinutes(11).toNanos());
        }
        Path file = folder.resolve("gateway.trades");
        read(new TradeCounts(file, 1, exchange.events()), 0);
        trade(market);
        market.requestImage();
        trade(market);
        TradeCounts counts = new TradeCounts(file, 1, exchange.events());

        Map<Long, Long> numbers = read(counts, counts.neededAfter().orElseThrow());

        assertThat(numbers).isNotEmpty();
        assertThat(read(new TradeCounts(folder.resolve("new"), 1, 0), 0))
                .containsAllEntriesOf(numbers)
                .hasSizeGreaterThan(numbers.size());
    }

    @Test
    void aFileThatDoesNotFitTheEventsIsPassedOver() throws IOException {
        Path file = Files.writeString(folder.resolve("gateway.trades"), "500\n1 7\n");

        assertThat(new TradeCounts(file, 501, 500).neededAfter()).hasValue(500);
        assertThat(new TradeCounts(file, 502, 900).neededAfter()).isEmpty();
        assertThat(new TradeCounts(file, 1, 499).neededAfter()).isEmpty();
        assertThat(new TradeCounts(Files.writeString(file, "500\n1"), 1, 900).neededAfter())
                .isEmpty();
    }

    private static void trade(RandomMarket market) {
        for (int step = 0; step < 200; step++) {
            market.step();
        }
    }

    /** Each trade's number by its id. */
    private Map<Long, Long> read(TradeCounts counts, long after) {
        Map<Long, Long> numbers = new HashMap<>();
        VenueMirror view = new VenueMirror(Detail.HISTORY);
        view.setListener(changes -> changes.trades().stream()
                .filter(_ -> view.isReady() && changes.sequence() > view.knownSequence())
                .forEach(trade -> numbers.put(trade.tradeId(), trade.tradeNumber())));
        counts.setView(view);
        exchange.feed((int) after)
                .poll(
                        (sequence, timestampNs, last, event) -> {
                            counts.onEvent(sequence, timestampNs, last, event);
                            view.onEvent(sequence, timestampNs, last, event);
                        },
                        Integer.MAX_VALUE);
        return numbers;
    }
}
