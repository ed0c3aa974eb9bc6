package org.calx.bench.core;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import org.calx.contracts.terms.Contract;
import org.calx.contracts.terms.ContractFile;
import org.calx.model.ClearingOrder;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.PayoffCode;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/** A venue whose month ends today, on which options and programmable payoffs are listed and timed. Times are the thread's processor time. */
public final class PayoffVenue {
    private static final int MONTH = 2;
    private static final int FIRST_DAY = CoreVenue.DAY - 30;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Contract contract = ContractFile.example("call-spread", Map.of());
    private final CoreVenue venue;
    private final int accounts;
    private int lastId = MONTH;

    /** Opens it with room for so many options and payoffs. */
    public PayoffVenue(int accounts, int room) {
        this.accounts = accounts;
        venue = new CoreVenue(new VenueLimits(accounts, 1, 1_024, 64, 100, 4_096, 16));
        venue.upgrade();
        venue.operate(new ClearingOrder.RaiseLimits(accounts, MONTH + room, 1_024, 64, 100));
        venue.operate(new OperatorCommand.ListInstrument(onMonth(MONTH, 2_810_000, null)));
        PayoffCode.partsOf(contract.code()).forEach(venue::operate);
    }

    private static InstrumentSpec onMonth(int id, long priceMicros, OptionTerms option) {
        return new InstrumentSpec(
                id, "MONTH-" + id, 1, FIRST_DAY, CoreVenue.DAY, CoreVenue.DAY, 730, priceMicros, option);
    }

    /** Lists a call. @return its id */
    public int listOption() {
        venue.operate(new OperatorCommand.ListInstrument(
                onMonth(++lastId, 300_000, new OptionTerms(MONTH, OptionType.CALL, 2_500_000))));
        venue.setArray(lastId);
        return lastId;
    }

    /** Lists the call spread example, which pays the same as that call. @return its id */
    public int listPayoff() {
        venue.operate(new ClearingOrder.ListPayoff(InstrumentSpec.payoff(
                ++lastId, "PAYOFF-" + lastId, 1, FIRST_DAY, CoreVenue.DAY, CoreVenue.DAY, 300_000, contract.terms())));
        return lastId;
    }

    /** Gives every account a position. */
    public void distribute(int instrumentId) {
        for (int account = 1; account < accounts; account += 2) {
            venue.enter(account, instrumentId, Side.SELL, 30, 1);
            venue.enter(account + 1, instrumentId, Side.BUY, 30, 1);
        }
    }

    /** Publishes the month's fixings, closes the market and expires the future. */
    public void endMonth() {
        for (int day = FIRST_DAY; day <= CoreVenue.DAY; day++) {
            venue.operate(new OperatorCommand.PublishFixing(new Fixing(1, day, 2_810_000, 5, FixingStatus.FINAL)));
        }
        venue.setPhase(MarketPhase.CLOSED);
        expireNs(MONTH);
    }

    /** Settles an instrument finally. */
    public long expireNs(int instrumentId) {
        long startNs = THREADS.getCurrentThreadCpuTime();
        venue.operate(new OperatorCommand.ExpireInstrument(instrumentId, CoreVenue.DAY));
        return THREADS.getCurrentThreadCpuTime() - startNs;
    }

    /** The mean time of so many orders in a future, of which every second one trades. */
    public double orderNs(int orders) {
        long startNs = THREADS.getCurrentThreadCpuTime();
        for (int trade = 0; trade < orders / 2; trade++) {
            venue.enter(1 + trade % accounts, 1, Side.SELL, 250, 1);
            venue.enter(1 + (trade + 1) % accounts, 1, Side.BUY, 250, 1);
        }
        return (double) (THREADS.getCurrentThreadCpuTime() - startNs) / orders;
    }

    /** Checks all invariants. */
    public void audit() {
        venue.audit();
    }
}
