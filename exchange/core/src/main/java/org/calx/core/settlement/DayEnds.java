package org.calx.core.settlement;

import java.util.Map;
import java.util.TreeMap;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Markets;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.DayEndStep;
import org.calx.model.MarketPhase;
import org.calx.model.RejectReason;

/**
 * How far each market's end of day is. The steps are done outside; here their order is kept, and the date is held from the first that is told
 * until the last. A venue that tells none has no such gate, and one that has no use for a step leaves it out.
 */
public final class DayEnds {
    private final Markets markets;
    private final DailySettlement settlement;
    private final ExchangeEvents events;
    private final Map<Integer, Finished> last = new TreeMap<>();

    private record Finished(int businessDay, DayEndStep step, boolean waived) {}

    public DayEnds(Markets markets, DailySettlement settlement, ExchangeEvents events) {
        this.markets = markets;
        this.settlement = settlement;
        this.events = events;
    }

    /** Notes that the market is past a step, or says why not. One that it is past already is accepted and changes nothing. */
    public RejectReason finish(int marketId, int businessDay, DayEndStep step, boolean waived) {
        RejectReason reason = step == null ? RejectReason.INVALID_PARAMETER : check(marketId, businessDay);
        Finished before = last.get(marketId);
        boolean isNew = reason == RejectReason.NONE
                && (before == null || before.businessDay != businessDay || before.step.compareTo(step) < 0);
        if (isNew) {
            last.put(marketId, new Finished(businessDay, step, waived));
            tellOf(marketId);
        }
        return reason;
    }

    private RejectReason check(int marketId, int businessDay) {
        if (!markets.exists(marketId)) {
            return RejectReason.UNKNOWN_MARKET;
        }
        if (businessDay != markets.businessDay(marketId)) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        if (markets.phase(marketId) != MarketPhase.CLOSED) {
            return RejectReason.WRONG_PHASE;
        }
        return settlement.isMarketSettled(marketId, businessDay) ? RejectReason.NONE : RejectReason.NOT_SETTLED;
    }

    /** Whether the market's end of day has begun and is not through. */
    public boolean holdsDate(int marketId) {
        Finished finished = last.isEmpty() ? null : last.get(marketId);
        return finished != null && finished.step != DayEndStep.RECONCILIATION;
    }

    /** Tells a market's last step, if it has had one. @return how many events */
    public int tellOf(int marketId) {
        Finished finished = last.isEmpty() ? null : last.get(marketId);
        if (finished == null) {
            return 0;
        }
        events.dayStepFinished(marketId, finished.businessDay, finished.step, finished.waived);
        return 1;
    }

    /** Writes each market's last step. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("dayEnds");
        writer.writeInt(last.size());
        last.forEach((marketId, finished) -> {
            writer.writeInt(marketId);
            writer.writeInt(finished.businessDay);
            writer.writeInt(finished.step.ordinal());
            writer.writeInt(finished.waived ? 1 : 0);
        });
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("dayEnds");
        for (int left = reader.readInt(); left > 0; left--) {
            last.put(
                    reader.readInt(),
                    new Finished(reader.readInt(), DayEndStep.of(reader.readInt()), reader.readInt() != 0));
        }
    }
}
