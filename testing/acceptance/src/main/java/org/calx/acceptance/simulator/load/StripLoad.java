package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.InstrumentSpec;
import org.calx.model.QuarterTerms;
import org.calx.model.YearTerms;

/** Quarters and years over months of one day each. Traders know of each and of its first month, so that the rest of the market keeps its orders. */
final class StripLoad {
    private static final int PRODUCT = 2;
    private static final int YEARS_PER_MILLE = 600;
    private static final int MONTHS = 3;
    private static final int QUARTERS = 4;

    private final Calendar calendar;
    private final Chance chance;
    private int freeFromDay;

    StripLoad(Calendar calendar, Chance chance) {
        this.calendar = calendar;
        this.chance = chance;
    }

    /** A quarter or a year that trades until a date, after its parts; nothing while months of the one before are left. */
    List<InstrumentSpec> next(int lastDay) {
        List<InstrumentSpec> listed = new ArrayList<>();
        if (lastDay >= freeFromDay) {
            // A year takes many commands to list, which those worlds have left where traders do little.
            boolean isYear = calendar.isQuiet() && chance.perMille(YEARS_PER_MILLE);
            InstrumentSpec strip = isYear ? year(lastDay, listed) : quarter(lastDay, listed);
            freeFromDay = strip.lastFixingDay();
            listed.stream().skip(1).filter(part -> part != strip).forEach(calendar::hide);
        }
        return listed;
    }

    private InstrumentSpec year(int lastDay, List<InstrumentSpec> listed) {
        int[] ids = new int[QUARTERS];
        for (int i = 0; i < QUARTERS; i++) {
            ids[i] = quarter(lastDay + 1 + i * MONTHS, listed).instrumentId();
        }
        YearTerms terms = new YearTerms(ids[0], ids[1], ids[2], ids[3]);
        listed.add(calendar.strip(PRODUCT, lastDay, lastDay + 2, QUARTERS * MONTHS, null, terms));
        return listed.getLast();
    }

    private InstrumentSpec quarter(int lastDay, List<InstrumentSpec> listed) {
        int[] ids = new int[MONTHS];
        for (int i = 0; i < MONTHS; i++) {
            listed.add(calendar.after(lastDay + i, PRODUCT, lastDay + i + 1, Calendar.UNITS_PER_LOT));
            ids[i] = listed.getLast().instrumentId();
        }
        QuarterTerms terms = new QuarterTerms(ids[0], ids[1], ids[2]);
        listed.add(calendar.strip(PRODUCT, lastDay, lastDay + 1, MONTHS, terms, null));
        return listed.getLast();
    }
}
