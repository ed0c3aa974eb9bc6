package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoodTilDateTest {
    private static final int ORDERS = 300;
    private static final int STEP = 256;
    private static final long DATE_NS = 1_000_000_000;

    /** A log time that is later than its inverse, a venue time at a rate, and back: by hand. */
    @ParameterizedTest
    @CsvSource({
        // Venue base, log base, rate, log time, venue time, first log time of that.
        "0, 0, 1, 1, 5, 5, 5",
        "1000, 100, 3, 2, 101, 1001, 101",
        "1000, 100, 3, 2, 103, 1004, 103",
        "1000, 100, 1, 3, 108, 1002, 106",
        "1000, 100, 1, 3, 99, 999, 97",
        "0, 0, 9223372036854775807, 1, 3, 9223372036854775807, 9223372036854775807"
    })
    void venueTimeRunsAtItsRate(
            long venueBaseNs,
            long logBaseNs,
            long numerator,
            long denominator,
            long logNs,
            long venueNs,
            long firstNs) {
        VenueClock clock = new VenueClock(new EventLog().events());
        clock.set(venueBaseNs, logBaseNs, numerator, denominator);
        assertThat(clock.venueTimeNs(logNs)).isEqualTo(venueNs);
        assertThat(clock.logTimeNs(venueNs)).isEqualTo(firstNs);
    }

    @Test
    void whatStandsStillNeverReachesATime() {
        VenueClock clock = new VenueClock(new EventLog().events());
        clock.set(1_000, 100, 0, 1);
        assertThat(clock.logTimeNs(1_001)).isEqualTo(Long.MAX_VALUE);
        assertThat(clock.logTimeNs(1_000)).isEqualTo(Long.MIN_VALUE);
    }

    /** Orders that end at once end in bounded steps, alike in a venue that is restored before each. */
    @Test
    void manyEndInSteps() {
        TestVenue venue = new TestVenue(TestVenue.LIMITS, 3, 1);
        venue.goToNewestVersion();
        for (int i = 0; i < ORDERS; i++) {
            OrderEntry order = venue.limit(1 + i % 3, 1, Side.BUY, 240, 1);
            order.goodTilNs = DATE_NS;
            venue.exchange.submitOrder(venue.next(), order);
            assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
        }
        Exchange exchange = venue.exchange;
        for (int expected : new int[] {STEP, ORDERS - STEP}) {
            TextSnapshotWriter snapshot = new TextSnapshotWriter();
            exchange.writeTo(snapshot);
            EventLog log = new EventLog();
            exchange = new Exchange(log.events());
            exchange.readFrom(new TextSnapshotReader(snapshot.text()));
            assertThat(exchange.nextTimerNs()).isEqualTo(DATE_NS);
            exchange.onTimer(DATE_NS - 1);
            assertThat(log.takeToldEvents()).isEmpty();
            exchange.onTimer(DATE_NS);
            List<String> events = log.takeToldEvents();
            assertThat(events.stream().filter(event -> event.contains("GOOD_TIL_DATE")))
                    .hasSize(expected);
            assertThat(exchange.audit()).isPositive();
        }
        assertThat(exchange.nextTimerNs()).isEqualTo(Long.MAX_VALUE);
    }
}
