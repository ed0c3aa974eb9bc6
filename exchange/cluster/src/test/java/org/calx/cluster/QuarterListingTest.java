package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.QuarterTerms;
import org.calx.model.RejectReason;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

/** A quarter future over the wire: refused until the venue is at the version that has them, then told with its months. */
class QuarterListingTest {
    private static final int FIRST_DAY = 20_820;

    private final InProcessExchange exchange = new InProcessExchange(() -> 1);
    private final ExchangeClient operator = exchange.client(1, 1);
    private final List<ExchangeEvent> events = new ArrayList<>();

    @Test
    void aQuarterIsListedWithItsMonthsFromItsVersionOn() {
        operator.addReader((sequence, timestampNs, last, event) -> events.add(event));
        accept(c -> c.openVenue(VenueLimits.defaults()));
        accept(c -> c.defineMarket(new MarketSpec(1, "COMPUTE", FIRST_DAY - 1)));
        accept(c ->
                c.defineProduct(new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        for (int month = 0; month < 3; month++) {
            int first = FIRST_DAY + 30 * month;
            int id = month + 1;
            accept(c -> c.listInstrument(
                    new InstrumentSpec(id, "M" + id, 1, first, first + 29, first + 29, 730, 2_500_000)));
        }
        InstrumentSpec quarter = new InstrumentSpec(
                4,
                "H100-Q1.27",
                1,
                FIRST_DAY,
                FIRST_DAY + 89,
                FIRST_DAY - 1,
                2_190,
                2_500_000,
                null,
                new QuarterTerms(1, 2, 3),
                null);
        assertThat(answer(c -> c.listInstrument(quarter))).isEqualTo(RejectReason.LATER_PROTOCOL_VERSION);
        for (int version = 2; version <= ProtocolVersion.ORDER_TERMS.number(); version++) {
            int next = version;
            accept(c -> c.setProtocolVersion(next));
        }
        accept(c -> c.listInstrument(quarter));
        assertThat(events).contains(new ExchangeEvent.InstrumentListed(quarter));
    }

    private void accept(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        assertThat(answer(command)).isEqualTo(RejectReason.NONE);
    }

    private RejectReason answer(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        CompletableFuture<CommandOutcome> answer = command.apply(operator);
        while (!answer.isDone()) {
            operator.poll();
        }
        return answer.join().reason();
    }
}
