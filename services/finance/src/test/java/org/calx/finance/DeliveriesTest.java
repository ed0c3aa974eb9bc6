package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.json;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.function.Supplier;
import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.Covering.ReceivableView;
import org.calx.model.AccountRisk;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.MeterDeliveryHours;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketPhase;
import org.calx.model.Rating;
import org.calx.model.Side;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The borrower delivers 8 GPUs to the customer on 16 January at 2.50, worth 480.00, with no cure period. */
class DeliveriesTest extends VenueTestBase {
    private static final int FORWARD = 3;

    @BeforeEach
    void allocate() {
        allocate(venue);
    }

    static void allocate(Venue venue) {
        allocate(venue, 0);
    }

    static void allocate(Venue venue, int cureHours) {
        int today = venue.today();
        venue.done(venue.operator.order(new ListForward(
                FORWARD,
                ClockedVenue.PRODUCT,
                today + 1,
                today + 1,
                today,
                8 * 24,
                2_500_000,
                2_000,
                2_000,
                cureHours,
                0,
                "H100.DLV-15JAN27")));
        venue.done(venue.operator.setMark(FORWARD, 2_500_000));
        venue.done(venue.operator.setRiskArray(FORWARD, 1, new long[16]));
        venue.order(BORROWER, FORWARD, Side.SELL, 250, 1);
        venue.order(CUSTOMER, FORWARD, Side.BUY, 250, 1);
        venue.phase(MarketPhase.CLOSING);
        venue.phase(MarketPhase.CLOSED);
        venue.done(venue.operator.settleInstrument(FORWARD, today));
        venue.done(venue.operator.expireInstrument(FORWARD, today));
        venue.work();
    }

    private void deliver(long gpus) {
        venue.pass(Duration.ofDays(2));
        venue.done(venue.operator.order(new MeterDeliveryHours(1, 0, 24, gpus)));
        venue.done(venue.operator.setMarketPhase(ClockedVenue.MARKET, venue.today(), MarketPhase.OPEN));
        venue.minute();
    }

    private void fix(long priceMicros) {
        venue.done(venue.operator.publishFixing(
                new Fixing(ClockedVenue.PRODUCT, venue.today(), priceMicros, 5, FixingStatus.FINAL)));
        venue.work();
    }

    @Test
    void theInvestorGetsWhatTheDeliveryPaysAndLosesTheRest() {
        assertThatThrownBy(() -> venue.act(BORROWER, "offer_receivable", "'terms': {'delivery_id': 1, 'face': 480.01}"))
                .hasMessageContaining("at most 480.00");
        venue.act(BORROWER, "offer_receivable", "'terms': {'delivery_id': 1, 'face': 400}, 'price': 390");
        assertThatThrownBy(() -> venue.act(BORROWER, "offer_receivable", "'terms': {'delivery_id': 1, 'face': 80}"))
                .hasMessageContaining("already offered");
        venue.act(INVESTOR, "buy_receivable", "'id': 1");
        // Escrow pays the investor, so the seller gains nothing by this.
        venue.allow(BORROWER, 0);
        deliver(6);
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-30");
        ReceivableView sold =
                venue.list(INVESTOR, "get_receivables", ReceivableView.class).getFirst();
        assertThat(sold.state()).isEqualTo(DealState.ENDED);
        assertThat(sold.writtenOff()).isEqualByComparingTo("40");
    }

    @Test
    void theDiscountFollowsTheBuyersRatingAndTheProvidersRecord() {
        Supplier<BigDecimal> price =
                () -> venue.call(BORROWER, "quote_receivable", json("{'delivery_id': 1, 'face': 200}"))
                        .get("price")
                        .decimalValue();
        BigDecimal first = price.get();
        venue.done(venue.operator.setAccountRisk(AccountRisk.defaults(CUSTOMER).withRating(Rating.D)));
        venue.work();
        BigDecimal second = price.get();
        venue.pass(Duration.ofDays(1));
        venue.done(venue.operator.order(new MeterDeliveryHours(1, 0, 10, 0)));
        venue.work();
        assertThat(second).isLessThan(first).isGreaterThan(price.get());
    }

    @Test
    void supplyCoverPaysForMeteredShortfallsUpToItsHours() {
        fix(2_800_000);
        venue.act(
                CUSTOMER,
                "request_policy",
                "'terms': {'supply': {'delivery_id': 1, 'gpu_hours': 40, 'penalty': 0.5, 'cap': 2}}, 'premium': 3");
        venue.act(INVESTOR, "underwrite", "'id': 1");
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-77");
        deliver(6);
        assertThat(venue.gain(INVESTOR)).as("40 of 48 hours at 0.30 + 0.50").isEqualByComparingTo("-29");
    }

    @Test
    void aPutPaysOnTheFirstFinalFixingFromItsExpiry() {
        fix(2_500_000);
        venue.act(
                Venue.LENDER,
                "request_policy",
                "'terms': {'put': {'index': 'H100', 'gpus': 100, 'strike': 2, 'expiry': '2027-01-20'}}, 'premium': 5");
        venue.act(INVESTOR, "underwrite", "'id': 1");
        venue.pass(Duration.ofDays(5));
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-195");
        venue.phase(MarketPhase.OPEN);
        fix(1_400_000);
        venue.minute();
        assertThat(venue.gain(Venue.LENDER)).isEqualByComparingTo("55");
        assertThat(venue.gain(INVESTOR)).isEqualByComparingTo("-55");
    }
}
