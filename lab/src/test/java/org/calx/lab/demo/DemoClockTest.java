package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.index.ReferencePrices;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** The demo's clock in the hands of its users, against the real exchange under a clock that the test moves. */
class DemoClockTest {
    private static final long STEP_NS = 4_000_000;
    private static final long DAY_NS = 2_000_000_000L;

    private final InProcessExchange exchange = new InProcessExchange(() -> 1_785_000_000_000_000_000L + this.nowNs);
    private final VenueMirror venue = new VenueMirror(Detail.LISTINGS);
    private final SequencedClient reader =
            new SequencedClient(DemoRoster.SERVICE_SENDER, 1, null, exchange, exchange.feed(0));
    private final DemoPace pace = new DemoPace(DAY_NS);
    private long nowNs;
    private long venueNs;

    /** A day that is skipped is over before it is settled: then the clock waits, and goes on without going back. */
    @Test
    void daysFlyByUntilAMonthExpiresAndTheClockNeverGoesBack() {
        reader.addReader(venue);
        DemoRoster roster = new DemoRoster(List.of(), List.of(), DemoKeys.NONE);
        try (DemoMarket market = new DemoMarket(
                (senderId, key) -> new SequencedClient(senderId, 1, key, exchange, exchange.feed(0)),
                ReferencePrices.builtIn(),
                roster,
                new DemoConfig(DAY_NS, 7, 10),
                pace,
                notice -> {})) {
            pace.skipToExpiry();
            while (pace.isSkipping()) {
                step(market);
            }
            assertThat(Instant.ofEpochSecond(0, venueNs))
                    .isBetween(Instant.parse("2026-07-31T19:00:00Z"), Instant.parse("2026-07-31T19:40:00Z"));

            int monday = (int) LocalDate.of(2026, 8, 3).toEpochDay();
            while (venue.listings().markets().stream().anyMatch(each -> each.businessDay() < monday)) {
                step(market);
            }
            assertThat(venue.listings().bySymbol("H100-31JUL26").orElseThrow().isExpired())
                    .isTrue();

            pace.setPaused(true);
            step(market);
            step(market);
            long pausedNs = venueNs;
            for (int i = 0; i < 20; i++) {
                step(market);
            }
            assertThat(venueNs).isEqualTo(pausedNs);
        }
    }

    /** The market goes on for a moment; venue time must not be before what it was. */
    private void step(DemoMarket market) {
        nowNs += STEP_NS;
        market.doWork(nowNs);
        int work = 1;
        while (work > 0) {
            work = reader.poll();
        }
        if (!venue.listings().markets().isEmpty()) {
            long newNs = venue.venue().venueTimeNs(venue.logNowNs());
            // Until the demo sets it, the venue's clock is the log's.
            assertThat(newNs).isGreaterThanOrEqualTo(venue.venue().clockRate().intValue() == 1 ? 0 : venueNs);
            venueNs = newNs;
        }
    }
}
