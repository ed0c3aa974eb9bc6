package org.calx.acceptance.simulator.load;

import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.ErrorTrade;
import org.calx.model.InstrumentSpec;

/** Trades that are taken back, or get another price. */
final class ErrorLoad {
    private ErrorLoad() {}

    /** Mostly of a real trade, else of one that may never have been: whoever orders it says what it was. */
    static Request correction(RecentTrades trades, InstrumentSpec spec, int today, long nowNs, Chance chance) {
        ErrorTrade real = chance.perMille(700) ? trades.pick(chance) : null;
        ErrorTrade trade = real == null ? invented(spec, today, nowNs, chance) : real;
        return chance.perMille(500)
                ? new Request.BustTrade(trade)
                : new Request.AdjustTrade(trade, trade.priceTicks() + chance.between(-5, 5));
    }

    private static ErrorTrade invented(InstrumentSpec spec, int today, long nowNs, Chance chance) {
        long madeNs = nowNs - (chance.perMille(100) ? 100_000 : 30) * 1_000_000_000L;
        return new ErrorTrade(
                chance.between(0, 60),
                spec.instrumentId(),
                Calendar.CENTER_TICKS + chance.between(-5, 5),
                chance.between(0, 5),
                chance.between(1, Calendar.ACCOUNTS),
                chance.between(1, Calendar.ACCOUNTS),
                chance.between(-50_000, 200_000),
                chance.between(-50_000, 200_000),
                today - chance.between(0, 1),
                madeNs);
    }
}
