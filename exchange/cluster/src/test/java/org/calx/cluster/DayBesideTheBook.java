package org.calx.cluster;

import static org.calx.cluster.DayToRecord.DAY;
import static org.calx.cluster.OrdersToRecord.done;
import static org.calx.cluster.OrdersToRecord.refused;

import org.calx.api.client.OrderRequest;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.DayEndStep;
import org.calx.model.ErrorTrade;
import org.calx.model.FeeTier;
import org.calx.model.HaltSubject;
import org.calx.model.MakerDuty;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.model.OrderSelection;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;
import org.calx.model.Side;
import org.calx.model.TransferPurpose;

/** What the day that is recorded has of protected accounts and of trades beside the book. */
final class DayBesideTheBook {
    private static final int STOPPED = 3;
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final DayToRecord day;

    DayBesideTheBook(DayToRecord day) {
        this.day = day;
    }

    void run() {
        stop();
        agree();
        share();
        done(day.gateway, c -> c.requestQuote(1, 1, OrderSelection.BUYS, 10, HOUR_NS, true));
        refused(day.first, c -> c.liquidateAccount(1), RejectReason.MARGIN_COVERED);
        done(day.first, c -> c.setMarginCallTime(HOUR_NS));
        done(day.first, c -> c.callMargin(0));
        day.both(c -> c.setInterestRate(Currency.USD, 36_500));
        done(day.first, c -> c.setFundContribution(1, Currency.USD, 1_000_000));
        day.both(c -> c.setHouseCapital(Currency.USD, 1_000_000));
        done(day.first, c -> c.closeDefault(1, Currency.USD, 100));
        done(day.first, c -> c.beginPortfolioAuction(1, Currency.USD, -1_000_000, HOUR_NS, true));
        done(day.first, c -> c.cancelPortfolioAuction(1));
        refused(day.gateway, c -> c.bidForPortfolio(1, 1, -1_000_000), RejectReason.UNKNOWN_AUCTION);
        pay();
        cover();
        clear();
        halt();
        day.both(c -> c.setFeeTier(new FeeTier(1, 3, -50_000, 150_000)));
        done(day.first, c -> c.setAccountFeeTier(1, 1, 3));
        day.both(c ->
                c.setMakerDuty(new MakerDuty(1, 1, false, 2, 0, 0, 10, 4, 0, 8_000, 8_000, HOUR_NS, 0, 0, 0, DAY, 3)));
    }

    /** An instrument that stands still for a while, one that a state image tells, and a payment that nobody signs. */
    private void halt() {
        done(day.first, c -> c.setHalt(HaltSubject.INSTRUMENT, 1, true, "Prices are being checked."));
        done(day.first, c -> c.setHalt(HaltSubject.INSTRUMENT, 1, false, ""));
        long proposal = -done(day.first, c -> c.withdraw(1, Currency.USD, 1_000_000));
        done(day.first, c -> c.setHalt(HaltSubject.PROPOSAL, proposal, true, ""));
    }

    /** A client with an advance, a backstop, certified GPUs, and proposals of each kind that wait. */
    private void clear() {
        day.both(c -> c.assignAccount(2, 1, Segregation.INDIVIDUAL, 5_000_000));
        done(day.gateway, c -> c.transferCash(1, 1, 2, 3_000_000, Currency.USD, TransferPurpose.MARGIN));
        done(day.gateway, c -> c.setBackstop(1, 1, 10, 200));
        done(
                day.gateway,
                c -> c.setVegaQuoteGroup(1, new QuoteGroupLimits(HOUR_NS, 0, 0, 0, 0, 0), 100_000_000, "wings"));
        day.both(c -> c.certifyCapacity(1, 1, 8));
        day.both(c -> c.setHedger(1, 1, true));
        day.both(c -> c.setPaymentTerm(1, 2));
        done(day.first, c -> c.waiveDayStep(1, DAY, DayEndStep.FUND));
        done(day.first, c -> c.setSettlementPrice(1, DAY, 2_500_000));
        done(day.first, c -> c.callBackstops(2, 1, 300));
        done(day.first, c -> c.tearUp(2, 1));
        done(day.first, c -> c.forceReduction(1, 1_000));
        done(day.first, c -> c.endDelivery(1, 2));
        refused(day.first, c -> c.meterDelivery(1, 0, 8), RejectReason.UNKNOWN_DELIVERY);
    }

    /** Bills that are deposited, and given back in part. */
    private void cover() {
        day.both(c -> c.setCollateralKind(1, Currency.USD, false, Currency.USD, 50, 4_000, 24 * HOUR_NS, "US-BILL"));
        day.both(c -> c.setCollateralExclusion(1, 1, true));
        done(day.first, c -> c.setCollateralPrice(1, 980_000));
        done(day.first, c -> c.depositCollateral(1, 1, 5_000_000));
        day.both(c -> c.withdrawCollateral(1, 1, 1_000_000));
    }

    /** A withdrawal that is paid, one that is taken back, and one that waits. */
    private void pay() {
        int today = (int) (day.nowNs() / (24 * HOUR_NS));
        done(day.first, c -> c.bookDeposit(1, Currency.USD, 10_000_000, today, "in-1"));
        long paid = done(day.gateway, c -> c.requestWithdrawal(1, Currency.USD, 2_000_000, "DE02120300000000202051"));
        long cancelled =
                done(day.gateway, c -> c.requestWithdrawal(1, Currency.USD, 3_000_000, "DE02120300000000202051"));
        done(day.gateway, c -> c.requestWithdrawal(1, Currency.USD, 4_000_000, "DE02120300000000202051"));
        done(day.gateway, c -> c.cancelWithdrawal(1, cancelled));
        done(day.first, c -> c.settleWithdrawal(1, paid, true, today, "out-1"));
    }

    /** Two bids share what comes in, the first of them with priority. */
    private void share() {
        day.both(c -> c.setMatchingRules(new MatchingRules(1, MatchingAlgorithm.PRO_RATA, 1, 1)));
        done(day.gateway, c -> c.submitOrder(OrderRequest.limit(1, 1, Side.BUY, 249, 4)));
        done(day.gateway, c -> c.submitOrder(OrderRequest.limit(1, 1, Side.BUY, 249, 4)));
        done(day.gateway, c -> c.submitOrder(OrderRequest.limit(2, 1, Side.SELL, 249, 5)));
    }

    /** An account that is stopped and goes on, and one that stays stopped. */
    private void stop() {
        done(day.first, c -> c.openAccount(STOPPED, "stopped"));
        done(day.first, c -> c.setKillSwitch(STOPPED, true));
        done(day.gateway, c -> c.setKillSwitch(2, true));
        OrderRequest offer = OrderRequest.limit(2, 1, Side.SELL, 256, 1);
        refused(day.gateway, c -> c.submitOrder(offer), RejectReason.KILL_SWITCH);
        done(day.gateway, c -> c.setKillSwitch(2, false));
        done(day.gateway, c -> c.submitOrder(offer));
        OrderSelection sells = new OrderSelection(0, 1, 0, 0, OrderSelection.SELLS, 0, 0, "");
        done(day.gateway, c -> c.cancelOrders(2, sells));
    }

    /** A block that is cleared and taken back, one that waits, one that is withdrawn, and a trade with another price. */
    private void agree() {
        day.both(c -> c.setBlockRules(new BlockRules(1, 5, 10, HOUR_NS)));
        BlockTerms terms = new BlockTerms(1, BlockKind.BLOCK, Side.BUY, 250, 5);
        long blockId = done(day.gateway, c -> c.proposeBlock(1, terms, 1, 2));
        long tradeId = done(day.gateway, c -> c.confirmBlock(2, blockId, terms.opposite(), 1, 2));
        long tradedNs = day.nowNs();
        done(day.gateway, c -> c.proposeBlock(2, terms, 3, 4));
        long withdrawn = done(day.gateway, c -> c.proposeBlock(2, terms, 5, 6));
        done(day.gateway, c -> c.withdrawBlock(2, withdrawn));
        long fee = 1_000_000;
        day.both(c -> c.bustTrade(new ErrorTrade(tradeId, 1, 250, 5, 1, 2, fee, fee, DAY, tradedNs)));
        day.both(c -> c.adjustTrade(new ErrorTrade(1, 1, 250, 4, 1, 2, fee, fee, DAY, tradedNs), 251));
    }
}
