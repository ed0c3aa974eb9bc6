package org.calx.maker.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.calx.api.client.ExchangeClient;
import org.calx.maker.CalxVenue;
import org.calx.maker.DecisionLog;
import org.calx.maker.Maker;
import org.calx.maker.MakerSettings;
import org.calx.maker.Pace;
import org.calx.maker.Parameters;
import org.calx.maker.QuoteProtection;
import org.calx.model.MakerDuty;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutySeries;
import org.junit.jupiter.api.Test;

/**
 * A maker whose own quotes are 12 ticks apart, and who looks once an hour, owes quotes 4 ticks apart on request, which must stand for an hour. The
 * exchange's count of duties is the judge.
 */
class MakerRequestTest {
    private static final int CALL = 3;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final MakerSettings SETTINGS = Parameters.read(Map.of("products", "H100", "least-half-ticks", "12"));

    private final SmallVenue exchange = new SmallVenue();
    private final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    private CalxVenue venue;
    private Maker maker;
    private long turns;

    @Test
    void aRequestIsAnsweredBeforeTheNextLookAndTheAnswerOutlastsIt() {
        exchange.listOptions();
        exchange.done(exchange.operator.setMakerDuty(new MakerDuty(
                SmallVenue.TRADER_ACCOUNT, 1, true, 1, 1, 0, 1, 4, 0, 0, 8_000, HOUR_NS, HOUR_NS, 0, 0, 0, 0)));
        ExchangeClient client = exchange.participant(UnaryOperator.identity(), UnaryOperator.identity());
        client.addReader(mirror);
        venue = new CalxVenue(client, mirror, SmallVenue.TRADER_ACCOUNT, List.of("H100"), QuoteProtection.usual(10));
        maker = new Maker(SETTINGS, List.of(), venue, new Pace(HOUR_NS, HOUR_NS), DecisionLog.NONE, _ -> {});
        try (exchange;
                CalxVenue _ = venue) {
            work();
            assertThat(call().isQuoted()).as("at the opening").isTrue();
            lookUntil(() -> !call().isQuoted());

            exchange.done(exchange.operator.requestQuote(SmallVenue.MAKER_ACCOUNT, CALL, 0, 1, SECOND_NS, true));
            work();
            assertThat(call().isQuoted()).as("without a look that was due").isTrue();

            long endNs = mirror.logNowNs() + SECOND_NS;
            while (mirror.logNowNs() <= endNs) {
                exchange.done(exchange.operator.heartbeat());
                work();
            }
            lookUntil(() -> !series().getLast().isQuoted());
            assertThat(call().isQuoted()).as("after the request has ended").isTrue();
        }
    }

    private List<DutySeries> series() {
        return mirror.duties().of(SmallVenue.TRADER_ACCOUNT).getFirst().series();
    }

    private DutySeries call() {
        return series().getFirst();
    }

    /** A change of parameters makes it look. */
    private void lookUntil(BooleanSupplier condition) {
        long endNs = System.nanoTime() + 30 * SECOND_NS;
        do {
            assertThat(System.nanoTime()).isLessThan(endNs);
            exchange.done(exchange.operator.heartbeat());
            maker.change(SETTINGS);
            work();
        } while (!condition.getAsBoolean());
    }

    /** The exchange is in this process, and answers as it is asked. */
    private void work() {
        for (int turn = 0; turn < 6; turn++) {
            while (venue.poll(++turns) > 0) {
                Thread.onSpinWait();
            }
            maker.doWork(turns);
        }
    }
}
