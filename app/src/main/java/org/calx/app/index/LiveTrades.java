package org.calx.app.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.calx.api.client.EventFeed;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.internal.file.Unchecked;
import org.calx.index.market.OwnTrades;
import org.calx.index.market.RowCorrection;
import org.calx.index.push.IndexService;
import org.calx.support.AtomicFile;

/**
 * Brings the trades of a running exchange to an index while they happen. Reads the stream from its beginning or its first state image,
 * since names and contracts stand there, and keeps what the index does not have yet.
 */
final class LiveTrades implements AutoCloseable {
    private static final int EVENTS_AT_ONCE = 512;
    private static final int MOST_ROWS = 1_000;
    private static final int EVENTS_BETWEEN_NOTES = 1_000;
    private static final int DATE_LENGTH = "2026-07-29".length();

    private final EventFeed feed;
    private final IndexService service;
    private final OwnTrades trades;
    private final List<String> rows = new ArrayList<>();
    private String day = "";
    private final Path cursorFile;
    private long lastRow;
    private long lastEvent;
    private long notedEvent;

    /** Set while a pruned stream has had no whole state image. */
    private Consumer<String> gaps;

    private boolean isInImage;
    private long knownEvent;
    private boolean hasGap;

    /**
     * Trades of a stream.
     *
     * @param feed from the first event, or the first that is left, on
     * @param isProgram whether an account's orders are made up by a program
     */
    LiveTrades(EventFeed feed, IndexService service, IntPredicate isProgram) {
        this.feed = feed;
        this.service = service;
        this.trades = new OwnTrades(isProgram, service.lastTradeEvent(), this::add);
        trades.onCorrection(this::correct);
        cursorFile = service.outFolder().resolveSibling("exchange-cursor.txt");
    }

    /**
     * Lets a pruned stream begin at its first state image.
     *
     * @param firstEvent the feed's first
     * @param warnings receives a message if trades that the index does not have may be lost
     */
    void startAt(long firstEvent, Consumer<String> warnings) {
        gaps = firstEvent > 1 ? warnings : null;
        knownEvent = Math.max(service.lastTradeEvent(), notedCursor());
        hasGap = firstEvent > knownEvent + 1;
    }

    /** Without it, a market that has not traded for days would look like a gap. */
    private long notedCursor() {
        try {
            return Long.parseLong(Files.readString(cursorFile).strip());
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }

    private void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (gaps != null && event instanceof ExchangeEvent.Trade) {
            hasGap |= sequence > knownEvent;
            return;
        }
        trades.onEvent(sequence, timestampNs, lastOfCommand, event);
        isInImage |= event instanceof ExchangeEvent.ImageBegin;
        if (gaps != null && isInImage && event instanceof ExchangeEvent.ImageEnd) {
            if (hasGap) {
                gaps.accept("the nodes have pruned their events, so the index lacks any trades between events "
                        + knownEvent + " and " + sequence + " (" + Instant.ofEpochSecond(0, timestampNs) + ")");
            }
            gaps = null;
        }
        lastEvent = gaps == null && lastOfCommand ? sequence : lastEvent;
    }

    private void noteCursor() {
        Unchecked.run(() -> AtomicFile.write(cursorFile, lastEvent + "\n", AtomicFile.Sync.NONE));
        notedEvent = lastEvent;
    }

    /**
     * Takes what is there, and keeps it before it comes back.
     *
     * @return messages of the stream taken, 0 when there is nothing new
     * @throws IllegalStateException if the stream begins after what is needed to read it
     */
    int doWork() {
        int taken = feed.poll(this::onEvent, EVENTS_AT_ONCE);
        flush();
        if (lastEvent - Math.max(notedEvent, knownEvent) >= EVENTS_BETWEEN_NOTES) {
            noteCursor();
        }
        return taken;
    }

    private void add(String row) {
        String ofRow = row.substring(0, DATE_LENGTH);
        if (!ofRow.equals(day) || rows.size() == MOST_ROWS) {
            flush();
            day = ofRow;
        }
        rows.add(row);
        lastRow = trades.lastTrade();
    }

    private void correct(RowCorrection correction) {
        flush();
        Unchecked.run(() -> service.correctTrade(correction));
    }

    private void flush() {
        if (rows.isEmpty()) {
            return;
        }
        Unchecked.run(() -> service.acceptTrades(LocalDate.parse(day), rows, lastRow));
        rows.clear();
    }

    @Override
    public void close() {
        feed.close();
    }
}
