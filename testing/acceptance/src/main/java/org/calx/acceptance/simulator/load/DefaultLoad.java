package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;

/** Operators who have money held against defaults, and close one: of an account that has lost more than it has by the correction of a trade. */
final class DefaultLoad {
    private static final long USD = 1_000_000;
    private static final int CONTRIBUTIONS = 3;
    private static final int STEPS = 3;
    private static final long MILLISECOND_NS = 1_000_000;
    private static final int CURIOUS = 3;

    private DefaultLoad() {}

    /** An operator who gives accounts some time, and calls one or all of them. */
    static List<Request> calls(Chance chance) {
        return List.of(
                new Request.SetMarginCallTime(chance.perMille(50) ? 0 : chance.between(1, 400) * MILLISECOND_NS),
                new Request.CallMargin(chance.perMille(700) ? 0 : chance.between(1, Calendar.ACCOUNTS)));
    }

    /** Rounds one after the other: what one asks for is there before the next. First a default without an auction, then one with it. */
    static List<List<Request>> all(int instrumentId, int today, long nowNs, HouseLoad house, Chance chance) {
        List<List<Request>> rounds = new ArrayList<>(withoutAuction(instrumentId, today, nowNs, house, chance));
        rounds.addAll(auction(instrumentId, today, nowNs, chance));
        return rounds;
    }

    private static List<List<Request>> withoutAuction(
            int instrumentId, int today, long nowNs, HouseLoad house, Chance chance) {
        List<Request> money = new ArrayList<>();
        money.add(new Request.SetHouseCapital(Currency.USD, chance.between(0, 5_000) * USD));
        for (int time = 0; time < CONTRIBUTIONS; time++) {
            int accountId = chance.between(1, Calendar.ACCOUNTS);
            money.add(new Request.SetFundContribution(accountId, Currency.USD, chance.between(-50, 3_000) * USD));
        }
        // One of those that trade seldom: it has few positions, if any.
        int buyer = chance.between(Calendar.ACCOUNTS / 2 + 1, Calendar.ACCOUNTS);
        money.add(loss(buyer, instrumentId, today, nowNs, chance));
        return List.of(
                money,
                calls(chance),
                Collections.nCopies(STEPS, new Request.Liquidate(buyer)),
                house.closeOuts(buyer),
                List.of(new Request.CloseDefault(buyer, Currency.USD, chance.between(0, 205))));
    }

    /** The correction of a trade by which its buyer loses more than it has. */
    private static Request loss(int buyer, int instrumentId, int today, long nowNs, Chance chance) {
        int seller = buyer % Calendar.ACCOUNTS + 1;
        ErrorTrade trade = new ErrorTrade(
                chance.between(1, 60), instrumentId, Calendar.CENTER_TICKS, 1, buyer, seller, 0, 0, today, nowNs - USD);
        return new Request.AdjustTrade(trade, trade.priceTicks() + chance.between(6_000, 16_000));
    }

    /** One that trades often has its positions auctioned. Which number the auction gets, and when a second operator agrees, nobody knows. */
    private static List<List<Request>> auction(int instrumentId, int today, long nowNs, Chance chance) {
        int defaulter = chance.between(1, Calendar.ACCOUNTS / 2);
        List<List<Request>> rounds = new ArrayList<>();
        rounds.add(List.of(loss(defaulter, instrumentId, today, nowNs, chance)));
        rounds.add(List.of(new Request.BeginPortfolioAuction(
                defaulter,
                Currency.USD,
                chance.between(-3_000, 0) * USD,
                chance.between(20, 60) * MILLISECOND_NS,
                chance.perMille(800))));
        for (int time = 0; time < STEPS; time++) {
            List<Request> bids = new ArrayList<>();
            for (int accountId = 1; accountId <= Calendar.ACCOUNTS; accountId++) {
                long amount = chance.between(-4_000, 200) * USD;
                bids.add(new Request.BidForPortfolio(accountId, chance.between(1, CURIOUS), amount));
            }
            rounds.add(bids);
        }
        rounds.add(List.of(
                chance.perMille(100)
                        ? new Request.CancelPortfolioAuction(defaulter)
                        : new Request.CloseDefault(defaulter, Currency.USD, 100)));
        return rounds;
    }
}
