package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.api.client.EventFeed;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.cluster.InProcessExchange;
import org.calx.index.ReferencePrices;
import org.calx.index.input.ObservationCsv;
import org.calx.index.market.OwnTrades;
import org.calx.index.methodology.Methodology;
import org.calx.index.run.IndexRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the demo's trades to a transaction index, over the event stream. */
class OwnMarketIndexTest {
    private static final long STEP_NS = 4_000_000;
    private static final long DAY_NS = 6_000_000_000L;

    @TempDir
    private Path folder;

    private long nowNs;

    @Test
    void theDemosTradesMakeAnIndexThatSaysItIsGenerated() throws IOException {
        InProcessExchange exchange = new InProcessExchange(() -> 1_785_000_000_000_000_000L + nowNs);
        DemoRoster roster = new DemoRoster(List.of(), List.of(), DemoKeys.NONE);
        List<String> lines = new ArrayList<>(List.of(ObservationCsv.HEADER));
        OwnTrades trades = new OwnTrades(DemoRoster::isProgram, lines::add);
        try (DemoMarket market = new DemoMarket(
                (sender, key) -> new SequencedClient(sender, 1, key, exchange, exchange.feed(0)),
                ReferencePrices.builtIn(),
                roster,
                new DemoConfig(DAY_NS, 7, 400),
                _ -> {})) {
            while (market.report().daysClosed() < 2) {
                nowNs += STEP_NS;
                market.doWork(nowNs);
            }
            EventFeed feed = exchange.feed(0);
            while (feed.poll(trades, 1_000) > 0) {
                assertThat(trades.trades()).isLessThan(100_000);
            }
            long otherTrades = market.report().instruments().stream()
                    .filter(row -> row.symbol().startsWith("DE") || row.symbol().matches(".*-[CP]"))
                    .mapToLong(DemoReport.InstrumentRow::trades)
                    .sum();
            // Neither a trade of computing against power nor that of its first leg is a price of computing.
            assertThat(trades.trades()).isEqualTo(market.report().trades() - otherTrades - 2 * spreadTrades(exchange));
        }

        Path input = Files.write(folder.resolve("trades.csv"), lines);
        IndexRun.compute(List.of(input), Methodology.CALX_2, folder.resolve("out"));
        List<String> fixings = Files.readAllLines(folder.resolve("out/fixings.csv"));
        assertThat(fixings)
                .anyMatch(line -> line.matches(".*,[A-Z]+[0-9]+-MONTH,.*,trades-generated"))
                .noneMatch(line -> line.contains(",H100,"));
    }

    /** Trades of two orders in a spread, of which the demo has none but against power. */
    private static long spreadTrades(InProcessExchange exchange) {
        Set<Integer> spreads = new HashSet<>();
        List<Integer> traded = new ArrayList<>();
        EventReader reader = (sequence, timestampNs, last, event) -> {
            if (event instanceof ExchangeEvent.InstrumentListed(var listed) && listed.spread() != null) {
                spreads.add(listed.instrumentId());
            } else if (event instanceof ExchangeEvent.Trade trade) {
                traded.add(trade.instrumentId());
            }
        };
        exchange.feed(0).poll(reader, Integer.MAX_VALUE);
        return traded.stream().filter(spreads::contains).count();
    }
}
