package org.calx.operations.day;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.DayEndStep;
import org.calx.model.ProtocolVersion;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * Keeps pruning from removing the events that the day runner will read again: those since the last final statements, and those of the business date
 * for quoting obligations. Both are read from a state image on, so it also requests an image on each business date.
 *
 * <p>After a start it holds all that is recorded, until it has seen how much is enough. It also drives {@link ExpiryStatements}, which read the same events.
 */
public final class EventHold implements EventReader {
    private static final long RENEW_EVERY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long HOLD_FOR_NS = TimeUnit.DAYS.toNanos(7);

    private final ExchangeClient client;
    private final VenueMirror venue;
    private final DayStatements statements;
    private final ExpiryStatements expiries;

    /** The event before the last image of each date, by the latest date that any market had then. */
    private final TreeMap<Integer, Long> images = new TreeMap<>();

    private long imageAfter;
    private int requestedDay = Integer.MIN_VALUE;
    private long held = -1;
    private long renewedNs;

    /** Reads the client's events from now on. @param venue complete, and fed by the same client */
    public static EventHold start(ExchangeClient client, VenueMirror venue, DayEnd dayEnd) {
        EventHold hold = new EventHold(client, venue, dayEnd);
        client.addReader(hold);
        return hold;
    }

    private EventHold(ExchangeClient client, VenueMirror venue, DayEnd dayEnd) {
        this.client = client;
        this.venue = venue;
        statements = dayEnd.gates().get(DayEndStep.STATEMENTS) instanceof DayStatements gate ? gate : null;
        expiries = statements == null ? null : new ExpiryStatements(venue, dayEnd.market(), statements);
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (expiries != null) {
            expiries.onEvent(sequence, event);
        }
        if (event instanceof ExchangeEvent.ImageBegin) {
            imageAfter = sequence - 1;
        } else if (event instanceof ExchangeEvent.ImageEnd) {
            images.put(venue.listings().latestBusinessDay(), imageAfter);
        }
    }

    /** Sends what is due. @return commands sent */
    public int doWork(long nowNs) {
        if (expiries != null) {
            expiries.doWork(nowNs);
        }
        if (venue.venue().protocolVersion() < ProtocolVersion.RETAINED_EVENTS.number()
                || venue.listings().markets().isEmpty()) {
            return 0;
        }
        int work = 0;
        if (venue.listings().latestBusinessDay() != requestedDay) {
            requestedDay = venue.listings().latestBusinessDay();
            client.requestImage();
            work++;
        }
        long needed = Math.min(neededForDuties(), statements == null ? Long.MAX_VALUE : statements.neededAfter());
        if (needed != held || nowNs - renewedNs >= RENEW_EVERY_NS) {
            held = needed;
            renewedNs = nowNs;
            client.retainEvents(needed, HOLD_FOR_NS);
            work++;
        }
        return work;
    }

    private long neededForDuties() {
        int earliest = Integer.MAX_VALUE;
        for (MarketView market : venue.listings().markets()) {
            earliest = Math.min(earliest, market.businessDay());
        }
        Map.Entry<Integer, Long> before = images.lowerEntry(earliest);
        if (before == null) {
            return 0;
        }
        images.headMap(before.getKey()).clear();
        return before.getValue();
    }
}
