package org.calx.fix.business;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.fix.message.Frames;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.model.Side;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.LevelChange;
import org.calx.view.TradeView;

/** One instrument of one MarketDataRequest, with what the client has been sent. Books are by price level. */
final class MarketFeed {
    /** Bid, offer, trade, index, settlement price, open interest and mark. */
    static final String ENTRY_TYPES = "01236CH";

    private static final char TRADE = '2';
    private static final char NEW = '0';
    private static final char CHANGE = '1';
    private static final char DELETE = '2';

    final FixSession session;
    final String requestId;
    final InstrumentView instrument;
    private final String types;
    private final int depth;
    private final boolean isIncremental;
    private final Map<Side, Map<Long, Long>> sentLevels = new EnumMap<>(Side.class);
    private final Map<Character, Long> sentFigures = new HashMap<>();
    private Reply refresh;

    /** @param depth levels on each side, 0 for all */
    MarketFeed(
            FixSession session,
            String requestId,
            InstrumentView instrument,
            String types,
            int depth,
            boolean isIncremental) {
        this.session = session;
        this.requestId = requestId;
        this.instrument = instrument;
        this.types = types;
        this.depth = depth;
        this.isIncremental = isIncremental;
    }

    private static char typeOf(Side side) {
        return side == Side.BUY ? '0' : '1';
    }

    private boolean wants(char type) {
        return types.indexOf(type) >= 0;
    }

    private long micros(long ticks) {
        return ticks * instrument.product.spec.tickMicros();
    }

    void sendSnapshot() {
        Reply snapshot = session.reply("W")
                .set(Tag.MD_REQ_ID, requestId)
                .set(Tag.SYMBOL, instrument.spec.symbol())
                .set(Tag.NO_MD_ENTRIES, 0);
        for (Side side : Side.values()) {
            if (wants(typeOf(side))) {
                Map<Long, Long> levels = top(side);
                levels.forEach((ticks, lots) ->
                        level(snapshot.add(Tag.NO_MD_ENTRIES), side, ticks).set(Tag.MD_ENTRY_SIZE, lots));
                sentLevels.put(side, depth == 0 ? Map.of() : levels);
            }
        }
        if (wants(TRADE) && instrument.tape.last() != null) {
            trade(snapshot.add(Tag.NO_MD_ENTRIES), instrument.tape.last());
        }
        sentFigures.putAll(figures());
        sentFigures.forEach((type, value) -> figure(snapshot.add(Tag.NO_MD_ENTRIES), type, value));
        session.send(snapshot);
    }

    /** Sends what a command changed, if anything. */
    void update(Changes changes) {
        for (TradeView trade : changes.trades()) {
            if (wants(TRADE) && trade.instrument() == instrument) {
                trade(entry(NEW), trade).set(Tag.MD_ENTRY_ID, trade.tradeId());
            }
        }
        List<LevelChange> changed = changes.levelsOf(instrument);
        if (!changed.isEmpty()) {
            // Deletions come first, so that a client's book is never deeper than it asked for.
            List<LevelChange> visible = depth == 0 ? changed : changesAtTop();
            visible.stream().filter(change -> change.afterLots() == 0).forEach(this::addLevel);
            visible.stream().filter(change -> change.afterLots() != 0).forEach(this::addLevel);
        }
        figures().forEach((type, value) -> {
            if (!value.equals(sentFigures.put(type, value))) {
                figure(entry(NEW), type, value);
            }
        });
        if (refresh != null && isIncremental) {
            session.send(refresh);
        } else if (refresh != null) {
            sendSnapshot();
        }
        refresh = null;
    }

    private List<LevelChange> changesAtTop() {
        List<LevelChange> changes = new ArrayList<>();
        sentLevels.replaceAll((side, before) -> {
            Map<Long, Long> after = top(side);
            before.forEach(
                    (ticks, lots) -> changes.add(new LevelChange(side, ticks, lots, after.getOrDefault(ticks, 0L))));
            after.forEach((ticks, lots) ->
                    changes.add(new LevelChange(side, ticks, before.containsKey(ticks) ? lots : 0, lots)));
            return after;
        });
        return changes;
    }

    private void addLevel(LevelChange change) {
        if (wants(typeOf(change.side())) && change.beforeLots() != change.afterLots()) {
            Reply entry = level(
                    entry(change.afterLots() == 0 ? DELETE : change.beforeLots() == 0 ? NEW : CHANGE),
                    change.side(),
                    change.priceTicks());
            if (change.afterLots() != 0) {
                entry.set(Tag.MD_ENTRY_SIZE, change.afterLots());
            }
        }
    }

    private Reply entry(char action) {
        if (refresh == null) {
            refresh = session.reply("X").set(Tag.MD_REQ_ID, requestId);
        }
        return refresh.add(Tag.NO_MD_ENTRIES)
                .set(Tag.MD_UPDATE_ACTION, action)
                .set(Tag.SYMBOL, instrument.spec.symbol());
    }

    private Map<Long, Long> top(Side side) {
        Map<Long, Long> levels = new LinkedHashMap<>();
        for (Map.Entry<Long, Long> level : instrument.book.levels(side).entrySet()) {
            if (depth != 0 && levels.size() == depth) {
                break;
            }
            levels.put(level.getKey(), level.getValue());
        }
        return levels;
    }

    private Reply level(Reply entry, Side side, long ticks) {
        return entry.set(Tag.MD_ENTRY_TYPE, typeOf(side)).micros(Tag.MD_ENTRY_PX, micros(ticks));
    }

    private Reply trade(Reply entry, TradeView trade) {
        String[] time =
                Frames.timestamp(Instant.ofEpochSecond(0, trade.timestampNs())).split("-");
        return entry.set(Tag.MD_ENTRY_TYPE, TRADE)
                .micros(Tag.MD_ENTRY_PX, micros(trade.priceTicks()))
                .set(Tag.MD_ENTRY_SIZE, trade.quantityLots())
                .set(Tag.MD_ENTRY_DATE, time[0])
                .set(Tag.MD_ENTRY_TIME, time[1]);
    }

    private Map<Character, Long> figures() {
        Map<Character, Long> figures = new TreeMap<>();
        instrument
                .product
                .fixings
                .last()
                .ifPresent(index -> figures.put('3', index.fixing().priceMicros()));
        if (instrument.isSettled()) {
            figures.put('6', instrument.settlementMicros());
        }
        figures.put('C', instrument.openInterestLots());
        if (instrument.hasMark()) {
            figures.put('H', instrument.markMicros());
        }
        figures.keySet().removeIf(type -> !wants(type));
        return figures;
    }

    private static void figure(Reply entry, char type, long value) {
        entry.set(Tag.MD_ENTRY_TYPE, type);
        if (type == 'C') {
            entry.set(Tag.MD_ENTRY_SIZE, value);
        } else {
            entry.micros(Tag.MD_ENTRY_PX, value);
        }
    }
}
