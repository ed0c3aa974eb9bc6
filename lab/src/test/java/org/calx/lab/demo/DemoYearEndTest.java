package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.model.Side;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A demo whose prices end with December: it begins on the 29th, the last date of the next year. An A100 costs 2.00 until then, and 3.00 afterwards. */
class DemoYearEndTest {
    private static final long STEP_NS = 10_000_000;
    private static final long DAY_NS = 4_000_000_000L;
    private static final LocalDate START = LocalDate.of(2026, 12, 29);

    private final InProcessExchange exchange = new InProcessExchange(() -> 1_785_000_000_000_000_000L + this.nowNs);
    private final ExchangeClient visitor =
            new SequencedClient(DemoRoster.VISITOR.senderId(), 1, exchange, exchange.feed(0));
    private final VenueMirror venue = new VenueMirror(Detail.ORDERS);
    private final List<String> notices = new ArrayList<>();
    private DemoMarket market;
    private long nowNs;

    @BeforeEach
    void open() {
        visitor.addReader(venue);
        market = new DemoMarket(
                (senderId, key) -> new SequencedClient(senderId, 1, key, exchange, exchange.feed(0)),
                TestPrices.of("A100", YearMonth.from(START), day -> day.isAfter(START) ? 3 : 2),
                new DemoRoster(List.of(), List.of(), DemoKeys.generate()),
                new DemoConfig(DAY_NS, 7, 180),
                notices::add);
    }

    @AfterEach
    void close() {
        market.close();
        assertThat(notices).noneMatch(notice -> notice.contains("rejected"));
    }

    @Test
    void aYearTurnsIntoThreeMonthsAndThreeQuartersAndTheNextIsListed() {
        runUntil(() -> isOpen("A100-Y27") && instrument("A100-Y27").book.best(Side.SELL) != null);
        OrderDesk desk = new OrderDesk(visitor, DemoRoster.VISITOR.accountId(), venue, new DemoStatistics());
        desk.takeAtMarket(instrument("A100-Y27"), Side.BUY, 2, desk.terms());
        runUntil(() -> !positions().isEmpty());
        assertThat(positions()).isEqualTo(Map.of("A100-Y27", 2L));

        runUntil(() -> isOpen("A100-Y28"));

        assertThat(market.report().businessDate()).isEqualTo("2026-12-30");
        assertThat(positions())
                .containsOnlyKeys(
                        "A100-29JAN27", "A100-26FEB27", "A100-31MAR27", "A100-Q2.27", "A100-Q3.27", "A100-Q4.27");
        assertThat(positions().values()).containsOnly(2L);
    }

    /** As on a machine that is too slow for the days that are skipped. January is 1.5 % below the mean of nine days at 2.00 and one at 3.00. */
    @Test
    void aDateThatIsOverBeforeItOpensIsSettledAtItsOwnMarks() {
        int missed = (int) START.plusDays(1).toEpochDay();
        runUntil(() -> isOpen("A100-29JAN27"));
        InstrumentView january = instrument("A100-29JAN27");
        runUntil(() -> january.product.market.businessDay() == missed);

        nowNs += DAY_NS;
        runUntil(() -> {
            assertThat(january.isOpen()).isFalse();
            return january.settledDay() == missed;
        });

        assertThat(january.settlementMicros()).isEqualTo(2_068_500);
    }

    private InstrumentView instrument(String symbol) {
        return venue.listings().bySymbol(symbol).orElseThrow();
    }

    private boolean isOpen(String symbol) {
        return venue.listings().bySymbol(symbol).filter(InstrumentView::isOpen).isPresent();
    }

    private Map<String, Long> positions() {
        return venue.accounts().get(DemoRoster.VISITOR.accountId()).positions().stream()
                .filter(position -> position.lots() != 0)
                .collect(Collectors.toMap(position -> position.instrument().spec.symbol(), PositionView::lots));
    }

    private void runUntil(BooleanSupplier isThere) {
        long deadlineNs = nowNs + 2 * DAY_NS;
        while (!isThere.getAsBoolean()) {
            assertThat(nowNs).as("virtual time").isLessThan(deadlineNs);
            nowNs += STEP_NS;
            market.doWork(nowNs);
            int work = 1;
            while (work > 0) {
                work = visitor.poll();
            }
        }
    }
}
