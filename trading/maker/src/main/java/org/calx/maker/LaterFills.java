package org.calx.maker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Side;
import org.calx.view.VenueMirror;

/** Reads the venue's events for the fills of an account that came after a maker's last picture, and of which its recording knows nothing. */
public final class LaterFills implements EventReader {
    private final VenueMirror mirror;
    private final int accountId;
    private final long afterNs;
    private final List<String> lines = new ArrayList<>();
    private long lastSequence;

    /** @param mirror knows the instruments' names @param afterNs log time of that picture */
    public LaterFills(VenueMirror mirror, int accountId, long afterNs) {
        this.mirror = mirror;
        this.accountId = accountId;
        this.afterNs = afterNs;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        lastSequence = sequence;
        if (event instanceof ExchangeEvent.Trade trade && timestampNs > afterNs) {
            if (trade.aggressorAccountId() == accountId) {
                add(timestampNs, trade, trade.aggressorSide());
            }
            if (trade.restingAccountId() == accountId) {
                add(timestampNs, trade, trade.aggressorSide().opposite());
            }
        }
    }

    private void add(long timestampNs, ExchangeEvent.Trade trade, Side side) {
        lines.add(Differences.symbol(mirror, trade.instrumentId()) + " fill: nothing in the recording, " + side + " "
                + trade.quantityLots() + " at " + trade.priceTicks() + " ticks at the venue, "
                + Instant.EPOCH.plusNanos(timestampNs));
    }

    /** Number of the last event that was read, 0 before the first. */
    public long lastSequence() {
        return lastSequence;
    }

    /** One for each fill, the oldest first. */
    public List<String> lines() {
        return List.copyOf(lines);
    }
}
