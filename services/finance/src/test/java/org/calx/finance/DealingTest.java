package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.FEBRUARY;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.MANAGER;

import java.time.Duration;
import java.util.List;
import org.calx.finance.api.Investing.FundView;
import org.calx.finance.api.Investing.Holding;
import org.calx.model.AccountStatus;
import org.calx.model.CurvePrice;
import org.calx.model.MarketPhase;
import org.calx.model.PriceRule;
import org.calx.model.PriceStatus;
import org.calx.model.ProductParameters;
import org.calx.model.Side;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who bears the trades of a 2x fund. At 2.50 a lot is 1,825, so 182,500 hold 200 lots, and a tick of 0.01 moves them by 1,460. The
 * tolerance of a NAV is its dealing fee of 0.025, and the yearly fee of 0.0025 a day.
 */
class DealingTest extends VenueTestBase {
    private static final double NAV_TOLERANCE = 0.035;

    /** What 7,300 units pay for a day and a redemption: 18.27 and 182.66. */
    private static final double FEES = 200.93;

    private void invest(int account, int units) {
        venue.act(account, "create_units", "'symbol': 'H100-2X', 'amount': " + (units * 25_025L + 20_000) / 1_000);
    }

    private void redeemAll(int account) {
        venue.act(account, "redeem_units", "'symbol': 'H100-2X', 'units': " + units(account));
    }

    private long units(int account) {
        return venue.list(account, "get_holdings", Holding.class).stream()
                .mapToLong(Holding::units)
                .sum();
    }

    private FundView fund() {
        return venue.list(0, "get_funds", FundView.class).getFirst();
    }

    /** Settles at one price, and opens the next day at another. */
    private void night(long settlementTicks, long openTicks) {
        FundsTest.settle(venue, settlementTicks);
        venue.minute();
        venue.pass(Duration.ofDays(1));
        venue.mark(openTicks);
        venue.phase(MarketPhase.OPEN);
    }

    private void day(long settlementTicks, long openTicks, long halfSpreadTicks) {
        night(settlementTicks, openTicks);
        venue.quote(openTicks, halfSpreadTicks, 400);
    }

    @ParameterizedTest
    @EnumSource(names = {"DOUBTFUL", "UNDER_REVIEW"})
    void ordersWaitForAFirmSettlement(PriceStatus status) {
        invest(INVESTOR, 7_300);
        day(250, 250, 0);
        redeemAll(INVESTOR);
        invest(CUSTOMER, 365);
        venue.phase(MarketPhase.CLOSED);
        CurvePrice price = new CurvePrice(2_750_000, PriceRule.TRADES, status, 1, 0, 2_500_000, 0, 2_750_000);
        for (int month : List.of(Venue.FEBRUARY, Venue.MARCH)) {
            venue.done(venue.operator.setCurveMark(month, price, price));
            venue.done(venue.operator.settleInstrument(month, venue.today()));
        }
        venue.minute();
        assertThat(List.of(units(INVESTOR), units(CUSTOMER))).containsExactly(7_300L, 0L);

        venue.pass(Duration.ofDays(1));
        venue.phase(MarketPhase.OPEN);
        day(250, 250, 0);
        assertThat(List.of(units(INVESTOR), units(CUSTOMER))).containsExactly(0L, 365L);
        assertThat(fund().nav().doubleValue()).isCloseTo(25.025, within(NAV_TOLERANCE));
    }

    @ParameterizedTest
    @CsvSource({"246, 0", "254, 0", "246, 2", "254, 2"})
    void aLargeRedemptionBearsItsOwnNightAndSpread(long openTicks, long halfSpread) {
        invest(INVESTOR, 7_300);
        invest(CUSTOMER, 365);
        day(250, 250, 0);
        redeemAll(INVESTOR);
        day(250, openTicks, halfSpread);
        night(openTicks, openTicks);

        assertThat(fund().nav().doubleValue())
                .isCloseTo(25.025 * (1 + 2 * (openTicks / 250.0 - 1)), within(NAV_TOLERANCE));
        assertThat(venue.gain(INVESTOR).doubleValue())
                .as("200 lots, less the fees; 6,935 units' dealing fee pays for a loss first")
                .isCloseTo(1_460 * (openTicks - halfSpread - 250) - FEES + (openTicks < 250 ? 173.53 : 0), within(1.0));
    }

    @ParameterizedTest
    @CsvSource({"246, 0", "254, 0", "246, 2", "254, 2"})
    void aLargeCreationEarnsNothingBeforeItsFuturesAreBought(long openTicks, long halfSpread) {
        invest(CUSTOMER, 365);
        day(250, 250, 0);
        invest(INVESTOR, 7_300);
        day(250, openTicks, halfSpread);
        day(openTicks, openTicks, 0);

        double nav = fund().nav().doubleValue();
        assertThat(nav).isCloseTo(25.025 * (1 + 2 * (openTicks / 250.0 - 1)), within(NAV_TOLERANCE));
        assertThat(venue.gain(INVESTOR).doubleValue() + nav * units(INVESTOR))
                .as("the spread on 200 lots, and a day's fee")
                .isCloseTo(-1_460 * halfSpread - 18, within(15.0));
    }

    @ParameterizedTest
    @ValueSource(longs = {246, 254})
    void theLastInvestorGetsTheResultOfClosingAndTheManagerOnlyFees(long openTicks) {
        invest(INVESTOR, 7_300);
        day(250, 250, 0);
        redeemAll(INVESTOR);
        day(250, openTicks, 0);
        day(openTicks, openTicks, 0);

        double fees = openTicks < 250 ? 18.27 : FEES;
        assertThat(venue.gain(INVESTOR).doubleValue()).isCloseTo(1_460 * (openTicks - 250) - fees, within(0.1));
        assertThat(venue.cash(MANAGER).doubleValue()).isCloseTo(fees, within(0.1));
    }

    @Test
    void futuresThatFindNoBuyerStayAtTheLeaversRiskForDays() {
        invest(INVESTOR, 7_300);
        invest(CUSTOMER, 365);
        day(250, 250, 0);
        redeemAll(INVESTOR);
        night(250, 250);
        venue.order(Venue.MAKER, FEBRUARY, Side.BUY, 250, 50);
        venue.minute();
        venue.finance.restart();
        night(245, 245);
        assertThat(fund().nav().doubleValue()).isCloseTo(25.025 * 0.96, within(NAV_TOLERANCE));

        venue.quote(245, 0, 400);
        assertThat(venue.gain(INVESTOR).doubleValue())
                .as("150 lots lost 0.05")
                .isCloseTo(-5_475 - FEES + 173.53, within(1.0));
    }

    @Test
    void theExchangesFeeIsPaidByWhoeverCausedTheTrade() {
        invest(INVESTOR, 7_300);
        invest(CUSTOMER, 365);
        day(250, 250, 0);
        venue.done(venue.operator.setProductParameters(new ProductParameters(
                ClockedVenue.PRODUCT, 0, 2_000_000, 0, 50, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        redeemAll(INVESTOR);
        day(250, 250, 0);

        assertThat(venue.gain(INVESTOR).doubleValue()).as("2.00 a lot").isCloseTo(-400 - FEES + 173.53, within(1.0));
    }

    @Test
    void newUnitsCannotBeSoldBeforeTheirCostIsKnownButCanBeRedeemedEvenWhenFrozen() {
        invest(INVESTOR, 7_300);
        night(250, 254);
        assertThatThrownBy(() -> venue.act(INVESTOR, "offer_units", "'symbol': 'H100-2X', 'units': 7300, 'price': 25"))
                .hasMessageContaining("wait for the cost");
        venue.quote(254, 0, 400);
        venue.done(venue.operator.setAccountStatus(INVESTOR, AccountStatus.FROZEN));
        redeemAll(INVESTOR);
        day(254, 254, 0);

        assertThat(venue.list(INVESTOR, "get_holdings", Holding.class)).isEmpty();
        assertThat(venue.gain(INVESTOR).doubleValue()).as("fees alone").isCloseTo(-FEES, within(2.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHaltDoesNotReopenTheCutOff(boolean isLiftedFirst) {
        venue.phase(MarketPhase.CLOSING);
        venue.phase(MarketPhase.HALTED);
        if (isLiftedFirst) {
            venue.phase(MarketPhase.CLOSING);
        }
        venue.work();
        venue.finance.restart();
        invest(INVESTOR, 100);
        if (!isLiftedFirst) {
            venue.phase(MarketPhase.CLOSING);
        }
        night(250, 250);
        assertThat(units(INVESTOR)).isZero();
        night(250, 250);
        assertThat(units(INVESTOR)).isEqualTo(100);
    }

    @Test
    void anOrderInAHaltGetsTheDaysPriceOnlyIfTradingResumes() {
        venue.phase(MarketPhase.HALTED);
        invest(INVESTOR, 100);
        venue.phase(MarketPhase.OPEN);
        venue.minute();
        venue.phase(MarketPhase.HALTED);
        invest(CUSTOMER, 100);
        venue.phase(MarketPhase.OPEN);
        night(250, 250);

        assertThat(List.of(units(INVESTOR), units(CUSTOMER))).containsExactly(100L, 0L);
    }

    private void pushMarks(long micros) {
        CurvePrice price = new CurvePrice(micros, PriceRule.BID, PriceStatus.FIRM, 12, 1, 2_500_000, 0, 0);
        List.of(Venue.FEBRUARY, Venue.MARCH)
                .forEach(month -> venue.done(venue.operator.setCurveMark(month, price, price)));
    }

    private void pushedNight(long micros) {
        venue.phase(MarketPhase.CLOSED);
        pushMarks(micros);
        List.of(Venue.FEBRUARY, Venue.MARCH)
                .forEach(month -> venue.done(venue.operator.settleInstrument(month, venue.today())));
        venue.minute();
        venue.pass(Duration.ofDays(1));
        pushMarks(micros);
        venue.phase(MarketPhase.OPEN);
        venue.minute();
    }

    @Test
    void aBidOverOneCloseTakesNothingFromTheNewInvestor() {
        invest(INVESTOR, 7_300);
        day(250, 250, 0);
        redeemAll(INVESTOR);
        invest(CUSTOMER, 7_300);
        pushedNight(2_750_000);
        assertThat(fund().nav().doubleValue()).isCloseTo(25.025, within(NAV_TOLERANCE));
        assertThat(venue.gain(INVESTOR)).isNegative();
    }

    @Test
    void theFundFollowsAMarkAwayFromTheIndexOnlyOverDays() {
        invest(INVESTOR, 365);
        pushedNight(2_700_000);
        venue.quote(270, 0, 400);
        assertThat(fund().positions()).isEmpty();
        for (int day = 0; day < 8; day++) {
            pushedNight(2_700_000);
        }
        venue.quote(270, 0, 400);
        assertThat(fund().positions()).isNotEmpty();
    }
}
