package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.FEBRUARY;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.MARCH;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.OrderRequest;
import org.calx.finance.api.Investing.BidView;
import org.calx.finance.api.Investing.FundView;
import org.calx.finance.api.Investing.Holding;
import org.calx.model.ClearingOrder.SetSettlementPrice;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** A 2x fund whose fee is a basis point a day, in a market without fees or spreads. */
class FundsTest extends VenueTestBase {

    static void settle(Venue venue, long ticks) {
        venue.phase(MarketPhase.CLOSED);
        for (int month : List.of(FEBRUARY, MARCH)) {
            venue.done(venue.operator.order(new SetSettlementPrice(month, venue.today(), ticks * 10_000)));
            venue.done(venue.operator.settleInstrument(month, venue.today()));
            venue.done(venue.operator.setMark(month, ticks * 10_000));
        }
    }

    /** Settles both months, and opens the next day with a maker who takes the fund's trades at that price. */
    private FundView nextDay(long ticks) {
        settle(venue, ticks);
        venue.minute();
        venue.pass(Duration.ofDays(1));
        venue.phase(MarketPhase.OPEN);
        for (Side side : Side.values()) {
            for (int month : List.of(FEBRUARY, MARCH)) {
                venue.done(venue.operator.setMark(month, ticks * 10_000));
                CompletableFuture<CommandOutcome> quote =
                        venue.operator.submitOrder(OrderRequest.limit(Venue.MAKER, month, side, ticks, 400));
                venue.done(quote);
                venue.minute();
                venue.done(venue.operator.cancelOrder(Venue.MAKER, quote.join().reference()));
            }
        }
        venue.minute();
        return venue.list(0, "get_funds", FundView.class).getFirst();
    }

    @Test
    void itHoldsTwiceItsAssetsAndResetsEachDay() {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 182700");
        FundView fund = nextDay(250);
        assertThat(fund.units()).as("at 25.025 each").isEqualTo(7_300);
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-182682.50");
        assertThat(fund.positions()).isEqualTo(Map.of("H100-26FEB27", 200L));
        fund = nextDay(275);
        assertThat(fund.nav().doubleValue()).isCloseTo((182_682.5 + 200 * 730 * 0.25) * 0.9999 / 7_300, within(1e-6));
        assertThat(fund.history().getLast().benchmark()).isEqualByComparingTo("30");
        assertThat(fund.positions()).isEqualTo(Map.of("H100-26FEB27", 218L));
        assertThat(venue.cash(Venue.MANAGER)).isEqualByComparingTo("21.91825");
        venue.act(INVESTOR, "redeem_units", "'symbol': 'H100-2X', 'units': 7300");
        assertThatThrownBy(() -> venue.act(INVESTOR, "offer_units", "'symbol': 'H100-2X', 'units': 1, 'price': 1"))
                .hasMessageContaining("0 free units");
        fund = nextDay(275);
        assertThat(fund.positions()).isEmpty();
        assertThat(venue.gain(INVESTOR).doubleValue())
                .isCloseTo(fund.nav().doubleValue() * 0.999 * 7_300 - 182_682.5, within(0.01));
    }

    @Test
    void aNewInvestorDoesNotPayForTheLossOfOneWhoHasLeft() {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 182700");
        nextDay(250);
        venue.act(INVESTOR, "redeem_units", "'symbol': 'H100-2X', 'units': 7300");
        settle(venue, 250);
        venue.minute();
        venue.pass(Duration.ofDays(1));
        venue.phase(MarketPhase.OPEN);
        venue.act(CUSTOMER, "create_units", "'symbol': 'H100-2X', 'amount': 100000");
        BigDecimal bought = nextDay(245).nav();

        assertThat(nextDay(245).nav().doubleValue()).isCloseTo(bought.doubleValue(), within(0.05));
        assertThat(venue.gain(INVESTOR).doubleValue())
                .as("200 lots of 730 hours lost 0.05")
                .isCloseTo(-7_300, within(200.0));
    }

    @Test
    void itRollsBeforeTheMonthBegins() {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 100000");
        Set<Set<String>> held = new LinkedHashSet<>();
        while (venue.today() < LocalDate.of(2027, 1, 30).toEpochDay()) {
            held.add(nextDay(250).positions().keySet());
        }
        assertThat(held)
                .containsExactly(
                        Set.of("H100-26FEB27"), Set.of("H100-26FEB27", "H100-31MAR27"), Set.of("H100-31MAR27"));
    }

    @Test
    void anOrderInTheSettlementWindowWaitsADayAndUnitsTradeAgainstCash() {
        venue.phase(MarketPhase.CLOSING);
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 2510");
        assertThat(nextDay(250).units()).isZero();
        assertThat(nextDay(250).units()).isEqualTo(100);
        venue.act(INVESTOR, "offer_units", "'symbol': 'H100-2X', 'units': 100, 'price': 26");
        venue.send(CUSTOMER, "buy_units", "'id': 1, 'units': 70");
        venue.send(Venue.LENDER, "buy_units", "'id': 1, 'units': 70");
        assertThat(venue.gain(CUSTOMER)).isEqualByComparingTo("-1820");
        assertThat(venue.gain(Venue.LENDER)).isEqualByComparingTo("-780");
        assertThat(venue.list(INVESTOR, "get_holdings", Holding.class)).isEmpty();
    }

    @Test
    void aBidHoldsItsCashFillsInPartsAndLapsesAtTheNextNav() {
        venue.act(INVESTOR, "create_units", "'symbol': 'H100-2X', 'amount': 2510");
        assertThat(nextDay(250).units()).isEqualTo(100);
        venue.act(CUSTOMER, "bid_units", "'symbol': 'H100-2X', 'units': 150, 'price': 24");
        venue.send(Venue.LENDER, "bid_units", "'symbol': 'H100-2X', 'units': 10, 'price': 25");
        assertThatThrownBy(() -> venue.send(INVESTOR, "sell_units", "'id': 2, 'units': 1"))
                .as("its cash is not held yet")
                .hasMessageContaining("0 units left");
        venue.work();
        assertThat(venue.list(INVESTOR, "get_bids", BidView.class))
                .extracting(BidView::id)
                .containsExactly(2L, 1L);
        assertThatThrownBy(() -> venue.act(INVESTOR, "cancel_bid", "'id': 2")).hasMessageContaining("you have no");
        venue.act(Venue.LENDER, "cancel_bid", "'id': 2");
        assertThatThrownBy(() -> venue.act(INVESTOR, "sell_units", "'id': 1, 'units': 101"))
                .hasMessageContaining("100 free units");
        BigDecimal before = venue.cash(INVESTOR);

        venue.act(INVESTOR, "sell_units", "'id': 1, 'units': 70");

        assertThat(venue.cash(INVESTOR).subtract(before)).isEqualByComparingTo("1680");
        audit();
        nextDay(250);
        assertThat(venue.list(INVESTOR, "get_bids", BidView.class)).isEmpty();
        assertThat(venue.list(CUSTOMER, "get_holdings", Holding.class)
                        .getFirst()
                        .units())
                .isEqualTo(70);
        assertThat(venue.gain(CUSTOMER)).isEqualByComparingTo("-1680");
        assertThat(venue.gain(Venue.LENDER)).isZero();
    }
}
