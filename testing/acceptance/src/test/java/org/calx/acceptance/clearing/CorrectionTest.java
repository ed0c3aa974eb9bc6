package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.clearing.ClearingVenue.DAY;
import static org.calx.acceptance.clearing.ClearingVenue.DEC;
import static org.calx.acceptance.clearing.ClearingVenue.JAN;
import static org.calx.acceptance.clearing.ClearingVenue.MAKER;
import static org.calx.acceptance.clearing.ClearingVenue.PERPETUAL;
import static org.calx.acceptance.clearing.ClearingVenue.SPREAD;
import static org.calx.acceptance.clearing.ClearingVenue.USD;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketGuards;
import org.calx.model.MarketPhase;
import org.calx.model.ProtocolVersion;
import org.calx.view.Detail;
import org.calx.view.PositionView;
import org.calx.view.Transaction;
import org.calx.view.VenueMirror;
import org.calx.view.records.Result;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.Test;

/** Busts and price adjustments, by worked figures. */
class CorrectionTest {
    private static final int ANN = 1;
    private static final int BEA = 2;

    private ClearingVenue venue = funded(ProtocolVersion.newest());

    private static ClearingVenue funded(ProtocolVersion version) {
        ClearingVenue venue = new ClearingVenue(version, 0, 0);
        venue.deposit(ANN, 100_000 * USD);
        venue.deposit(BEA, 100_000 * USD);
        return venue;
    }

    @Test
    void theSettlementWindowLosesABustedTradeAndTakesAnAdjustedPrice() {
        venue.phase(MarketPhase.CLOSING);
        venue.trade(ANN, MAKER, DEC, 10, 250);
        venue.done(venue.client.bustTrade(venue.trade(BEA, MAKER, DEC, 30, 278)));
        venue.done(venue.client.adjustTrade(venue.trade(ANN, MAKER, JAN, 10, 270), 252));

        venue.settle();

        assertThat(venue.instrument(DEC).settlementMicros()).isEqualTo(2_500_000);
        assertThat(venue.instrument(JAN).settlementMicros()).isEqualTo(2_520_000);
    }

    @Test
    void aBustRestoresTheEntryPriceOfAPositionThatTheTradeAddedToOrClosed() {
        venue.trade(ANN, MAKER, DEC, 10, 250);
        venue.done(venue.client.bustTrade(venue.trade(ANN, MAKER, DEC, 10, 270)));
        venue.trade(BEA, MAKER, JAN, 10, 250);
        venue.done(venue.client.bustTrade(venue.trade(MAKER, BEA, JAN, 10, 230)));

        assertThat(List.of(venue.position(ANN, DEC), venue.position(BEA, JAN))).allSatisfy(position -> {
            assertThat(position.entryValueMicros()).isEqualTo(2_500 * USD);
            assertThat(position.realisedMicros()).isZero();
        });
    }

    @Test
    void subscribersGetTheRestatedPosition() {
        venue.trade(ANN, MAKER, DEC, 10, 250);
        ErrorTrade error = venue.trade(ANN, MAKER, DEC, 10, 270);
        List<PositionView> published = new ArrayList<>();
        venue.mirror.setListener(changes -> published.addAll(changes.positionsOf(venue.account(ANN))));

        venue.done(venue.client.adjustTrade(error, 260));

        assertThat(published).extracting(PositionView::averagePriceMicros).containsExactly(2_550_000L);
    }

    @Test
    void aSpreadTradeFollowsTheAdjustedPricesOfItsLegs() {
        ErrorTrade second = venue.trade(ANN, BEA, SPREAD, 2, 5);
        ErrorTrade first = venue.trades.get(venue.trades.size() - 2);

        venue.done(venue.client.adjustTrade(first, first.priceTicks() - 1));
        venue.done(venue.client.adjustTrade(second, second.priceTicks() + 2));

        assertThat(venue.instrument(SPREAD).tape.last().priceTicks()).isEqualTo(2);
    }

    @Test
    void aMirrorWithoutHistoryGoesBackToThePreviousLastPrice() {
        venue.trade(ANN, MAKER, DEC, 1, 251);
        venue.done(venue.client.bustTrade(venue.trade(ANN, MAKER, DEC, 1, 270)));
        VenueMirror brief = new VenueMirror(Detail.LISTINGS);

        venue.exchange.feed(0).poll(brief, Integer.MAX_VALUE);

        assertThat(brief.listings().instrument(DEC).tape.last().priceTicks()).isEqualTo(251);
    }

    @Test
    void aCandleKeepsTheHighOfATradeThatCanNoLongerBeCorrected() {
        venue.trade(ANN, MAKER, DEC, 1, 260);
        venue.exchange.pass(ErrorTrade.CORRECTABLE_NS);
        venue.trade(ANN, MAKER, DEC, 2, 255);

        venue.done(venue.client.bustTrade(venue.trade(ANN, MAKER, DEC, 4, 270)));

        assertThat(venue.instrument(DEC).dayTrades.highTicks()).isEqualTo(260);
        assertThat(venue.instrument(DEC).dayTrades.volumeLots(DAY)).isEqualTo(3);
    }

    @Test
    void aBustedTradeIsNoReferenceForVolatilityCalls() {
        venue.done(venue.client.setMarketGuards(MarketGuards.none(1).withVolatilityCalls(2_000, 400, 60_000_000_000L)));
        venue.trade(ANN, MAKER, DEC, 1, 250);
        ErrorTrade error = venue.trade(ANN, MAKER, DEC, 1, 259);
        venue.exchange.restart();
        venue.done(venue.client.bustTrade(error));

        // Within 4% of 2.50, not of 2.59.
        venue.trade(ANN, MAKER, DEC, 1, 242);

        assertThat(venue.instrument(DEC).volatilityCall()).isNull();
        assertThat(venue.position(ANN, DEC).lots()).isEqualTo(2);
    }

    @Test
    void aVenueThatIsUpgradedInMidDayOffsetsEarlierTradesAndRestatesLaterOnes() {
        venue = funded(ProtocolVersion.MEMBERS_AND_DELIVERY);
        venue.trade(ANN, MAKER, DEC, 10, 250);
        ErrorTrade earlier = venue.trade(ANN, MAKER, DEC, 5, 250);
        venue.done(venue.client.setProtocolVersion(ProtocolVersion.OPEN_VENUE.number()));
        ErrorTrade later = venue.trade(ANN, MAKER, DEC, 10, 270);
        venue.exchange.restart();

        venue.done(venue.client.bustTrade(later));
        venue.done(venue.client.bustTrade(earlier));

        assertThat(venue.position(ANN, DEC).lots()).isEqualTo(10);
        assertThat(venue.position(ANN, DEC).entryValueMicros()).isEqualTo(2_500 * USD);
        assertThat(venue.account(ANN).equityMicros(Currency.USD)).isEqualTo(100_000 * USD);
    }

    @Test
    void aStatementCountsCorrectedTradesAsCorrectedAndAddsUp() {
        venue.trade(ANN, MAKER, DEC, 10, 250);
        venue.done(venue.client.bustTrade(venue.trade(ANN, MAKER, DEC, 10, 270)));
        venue.done(venue.client.adjustTrade(venue.trade(ANN, MAKER, DEC, 10, 280), 260));
        venue.settle();
        venue.open(DAY + 1);
        StatementReader reader = new StatementReader("" + ANN, DAY);

        venue.exchange.feed(0).poll(reader, Integer.MAX_VALUE);

        Result result = reader.finish().results().getFirst().day();
        assertThat(result.boughtUnits()).isEqualTo(2_000);
        assertThat(result.boughtPriceMicros()).isEqualTo(2_550_000);
        assertThat(result.totalMicros()).isEqualTo(-100 * USD);
    }

    @Test
    void returnedFundingIsInTheTransactionLog() {
        ErrorTrade error = venue.trade(ANN, MAKER, PERPETUAL, 10, 248);
        venue.settle();
        venue.done(venue.client.publishFixing(new Fixing(3, DAY, 2_470_000, 5, FixingStatus.FINAL)));
        venue.done(venue.client.payFunding(PERPETUAL, DAY));

        venue.done(venue.client.bustTrade(error));

        Iterator<Transaction> log = venue.account(ANN).transactionsNewestFirst();
        assertThat(List.of(log.next(), log.next()))
                .extracting(Transaction::cashMicros)
                .containsExactly(30 * USD, -20 * USD);
        assertThat(venue.account(ANN).balanceMicros(Currency.USD)).isEqualTo(100_000 * USD);
    }

    /** Cash alone changes here, which no position or requirement shows. */
    @Test
    void aMarginCallIsMetByThePaymentOfAnAdjustment() {
        venue = new ClearingVenue(ProtocolVersion.MEMBERS_AND_DELIVERY, 0, 0);
        venue.deposit(ANN, 300 * USD);
        ErrorTrade error = venue.trade(ANN, MAKER, DEC, 10, 250);
        venue.done(venue.client.setProtocolVersion(ProtocolVersion.OPEN_VENUE.number()));
        venue.done(venue.client.setMark(DEC, 2_450_000));
        venue.done(venue.client.setMarginCallTime(3_600_000_000_000L));
        venue.done(venue.client.callMargin(ANN));
        venue.exchange.restart();
        assertThat(venue.account(ANN).call(Currency.USD)).isPresent();

        venue.done(venue.client.adjustTrade(error, 245));

        assertThat(venue.account(ANN).call(Currency.USD)).isEmpty();
    }
}
