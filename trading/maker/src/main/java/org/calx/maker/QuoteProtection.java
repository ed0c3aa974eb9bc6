package org.calx.maker;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.model.QuoteGroupLimits;

/** How much a maker's quotes may trade in a second before the exchange takes all of them away for another second. */
public final class QuoteProtection {
    /** What the keys of its parameters begin with. */
    public static final String KEYS = "protection.";

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int QUOTES = 10;

    private QuoteProtection() {}

    /** As much as ten quotes of so many lots. */
    public static QuoteGroupLimits usual(long lots) {
        return new QuoteGroupLimits(SECOND_NS, SECOND_NS, QUOTES * lots, 0, 0, 0);
    }

    /** Limits with other values, by keys of a maker's file such as {@code protection.lots}. @throws WrongParameter if one is wrong */
    public static QuoteGroupLimits change(QuoteGroupLimits limits, Map<String, String> changes) {
        ParameterValues values = new ParameterValues(changes);
        QuoteGroupLimits changed = new QuoteGroupLimits(
                periodNs(values, "window", limits.windowNs()),
                periodNs(values, "freeze", limits.freezeNs()),
                values.has(KEYS + "lots") ? values.whole(KEYS + "lots", 1) : limits.lots(),
                values.has(KEYS + "delta")
                        ? Math.round(QuoteGroupLimits.LOT_BPS * values.number(KEYS + "delta", 0, ParameterValues.MOST))
                        : limits.deltaBps(),
                values.has(KEYS + "fills") ? values.whole(KEYS + "fills", 0) : limits.fills(),
                limits.quoteLots());
        values.refuseUnknown();
        return changed;
    }

    private static long periodNs(ParameterValues values, String name, long otherwiseNs) {
        long ns = values.has(KEYS + name) ? values.duration(KEYS + name, 1).toNanos() : otherwiseNs;
        if (ns > QuoteGroupLimits.MAX_PERIOD_NS) {
            throw new WrongParameter(KEYS + name, "must be an hour at most");
        }
        return ns;
    }
}
