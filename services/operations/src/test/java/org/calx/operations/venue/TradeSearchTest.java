package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.time.LocalDate;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.operations.OperatorError;
import org.calx.operations.manual.ManualDay;
import org.calx.operations.manual.OperatorClient;
import org.calx.operations.manual.TradeSearch;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** What a trade was, found in the recorded events, is what the exchange takes back. */
class TradeSearchTest {
    private static final int OPERATOR = 1;
    private static final int SERVICE = 2;
    private static final LocalDate DATE = LocalDate.of(2026, 12, 30);

    private final RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), DATE);
    private int epoch = 100;

    private OperatorClient connect(int sender) {
        return OperatorClient.open(
                new SequencedClient(
                        sender, ++epoch, venue.exchange, venue.exchange.feed(venue.exchange.lastEventSequence())),
                new VenueMirror(Detail.LISTINGS));
    }

    private void trade() {
        for (int accountId = 1; accountId <= 2; accountId++) {
            venue.done(venue.operator.openAccount(accountId, "account " + accountId));
            venue.done(venue.operator.deposit(accountId, Currency.USD, 1_000_000_000_000L));
        }
        venue.done(venue.operator.setRiskArray(1, 1, new long[16]));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(1, 1, Side.BUY, 250, 3)));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(2, 1, Side.SELL, 250, 2)));
    }

    @Test
    void aTradeIsFoundWithItsDateAndTakenBack() {
        ManualDay day = new ManualDay(connect(SERVICE));
        day.list(day.markets(null), RunVenue.CALENDAR.products());
        day.phase(day.markets(null), MarketPhase.OPEN, null);
        trade();
        day = new ManualDay(connect(SERVICE));
        day.phase(day.markets(null), MarketPhase.CLOSED, null);
        day.settle(day.markets(null), null);
        day.phase(day.markets(null), MarketPhase.OPEN, DATE.plusDays(1));

        OperatorClient operator = connect(OPERATOR);
        ErrorTrade trade = TradeSearch.find(1, operator.venue(), venue.exchange::feed);
        assertThat(trade.businessDay()).isEqualTo((int) DATE.toEpochDay());
        assertThat(trade.buyerAccountId()).isEqualTo(1);
        assertThat(trade.quantityLots()).isEqualTo(2);
        operator.send("trade 1", operator.client().bustTrade(trade));
        assertThat(operator.finish().done()).isEqualTo(1);

        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> TradeSearch.find(2, operator.venue(), venue.exchange::feed))
                .withMessage("the recorded events have no trade 2");
    }
}
