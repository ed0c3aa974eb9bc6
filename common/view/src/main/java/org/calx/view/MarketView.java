package org.calx.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.collections.Long2LongHashMap;
import org.calx.api.event.ExchangeEvent.DayStepFinished;
import org.calx.api.event.ExchangeEvent.HaltSet;
import org.calx.api.event.ExchangeEvent.SideLotsSet;
import org.calx.model.DayEndStep;
import org.calx.model.MarketHolidays;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.Side;

/** A market with its phase and business date. */
public final class MarketView {
    /** What was defined. */
    public final MarketSpec spec;

    private MarketPhase phase = MarketPhase.CLOSED;
    private int businessDay;
    private long haltedSinceNs;
    private String haltReason = "";
    private DayStepFinished dayEnd;
    final MarketHolidays holidays = new MarketHolidays();

    /** By account and instrument. */
    private final Long2LongHashMap todayLots = new Long2LongHashMap(0);

    /** Likewise: the long side, then the short one. */
    private final Map<Long, List<SideView>> sides = new HashMap<>();

    MarketView(MarketSpec spec) {
        this.spec = spec;
        businessDay = spec.firstBusinessDay();
    }

    /** @param timestampNs log time, 0 for a phase that a state image tells */
    void change(int newBusinessDay, MarketPhase newPhase, long timestampNs) {
        if (newPhase != MarketPhase.HALTED) {
            haltedSinceNs = 0;
            haltReason = "";
        } else if (phase != MarketPhase.HALTED) {
            haltedSinceNs = timestampNs;
        }
        if (newBusinessDay != businessDay) {
            resetTodayLots();
        }
        businessDay = newBusinessDay;
        phase = newPhase;
    }

    /** @param halt why it is halted; null once it is not */
    void setHalt(HaltSet halt) {
        haltedSinceNs = halt == null ? 0 : halt.sinceNs();
        haltReason = halt == null ? "" : halt.reason();
    }

    /** What the operator who has halted it wants everybody to read; empty for nothing. */
    public String haltReason() {
        return haltReason;
    }

    void setDayEnd(DayStepFinished finished) {
        dayEnd = finished;
    }

    /** The last step of an end of day that it is past, of this date or an earlier one. */
    public Optional<DayStepFinished> dayEnd() {
        return Optional.ofNullable(dayEnd);
    }

    /** Whether the end of its present date is past this step. */
    public boolean isPast(DayEndStep step) {
        return dayEnd != null
                && dayEnd.businessDay() == businessDay
                && dayEnd.step().compareTo(step) >= 0;
    }

    /** What the market does at present. */
    public MarketPhase phase() {
        return phase;
    }

    /** Log time since which it is halted; 0 if it is not, or nobody knows since when. */
    public long haltedSinceNs() {
        return haltedSinceNs;
    }

    /** Its business date, days since 1970-01-01. */
    public int businessDay() {
        return businessDay;
    }

    /** Whether orders are collected for an auction. */
    public boolean isCall() {
        return phase == MarketPhase.AUCTION;
    }

    /** Whether orders may trade. */
    public boolean isOpen() {
        return phase == MarketPhase.OPEN || phase == MarketPhase.CLOSING;
    }

    /** Whether a day since 1970-01-01 is one of its holidays. */
    public boolean isHoliday(int day) {
        return holidays.contains(day);
    }

    /** The holidays of each month that has any, as in {@link MarketHolidays#months}. */
    public Map<Integer, Integer> holidayMonths() {
        return holidays.months();
    }

    /** The lots of a position that were opened on this business date, unsigned. Meaningful from protocol version 12. */
    public long todayLots(int accountId, int instrumentId) {
        return todayLots.get(key(accountId, instrumentId));
    }

    void setTodayLots(int accountId, int instrumentId, long lots) {
        if (lots == 0) {
            todayLots.remove(key(accountId, instrumentId));
        } else {
            todayLots.put(key(accountId, instrumentId), lots);
        }
    }

    void resetTodayLots() {
        todayLots.clear();
        sides.replaceAll((_, both) -> both.stream()
                .map(side -> new SideView(side.lots(), 0, side.entryPriceMicros()))
                .toList());
    }

    SideView side(int accountId, int instrumentId, Side side) {
        List<SideView> both = sides.get(key(accountId, instrumentId));
        return both == null ? SideView.FLAT : both.get(side.ordinal());
    }

    void setSides(SideLotsSet event) {
        long key = key(event.accountId(), event.instrumentId());
        if ((event.longLots() | event.shortLots()) == 0) {
            sides.remove(key);
        } else {
            sides.put(key, List.of(SideView.of(event, Side.BUY), SideView.of(event, Side.SELL)));
        }
    }

    private static long key(int accountId, int instrumentId) {
        return (long) accountId << Integer.SIZE | instrumentId;
    }
}
