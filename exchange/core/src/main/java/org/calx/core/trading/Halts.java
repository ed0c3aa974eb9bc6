package org.calx.core.trading;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.HaltSubject;

/**
 * The products and instruments that operators have halted, and what everybody reads of them and of halted markets. A halt lasts until it is
 * lifted: an instrument whose product is halted too goes on when both may.
 */
public final class Halts {
    private static final int ID_BITS = 32;

    private final Instruments instruments;
    private final ExchangeEvents events;
    private final Interruptions interruptions;
    private final TreeMap<Long, Halt> halts = new TreeMap<>();

    /** Whether each instrument is halted, itself or with its product: what orders ask. */
    private final boolean[] halted;

    private boolean areAny;
    private Runnable whenChanged = () -> {};

    private record Halt(HaltSubject subject, int id, long sinceNs, String reason) {}

    Halts(TradingTables tables, Interruptions interruptions) {
        this.interruptions = interruptions;
        instruments = tables.instruments();
        events = tables.events();
        halted = new boolean[tables.limits().maxInstruments() + 1];
    }

    /** Sets what happens whenever an instrument may have been halted or let go on. */
    void whenChanged(Runnable action) {
        whenChanged = action;
    }

    /** Whether any product or instrument is halted. */
    boolean areAny() {
        return areAny;
    }

    /** Whether the instrument is halted, itself or with its product. */
    public boolean isHalted(int instrumentId) {
        return halted[instrumentId];
    }

    /** Halts a product or an instrument that exists, or notes why a market is halted, and tells it. @param sinceNs log time */
    public void set(HaltSubject subject, int id, long sinceNs, String reason) {
        Halt halt = new Halt(subject, id, sinceNs, reason);
        forEachInstrument(subject, id, interruptions::willChange);
        halts.put(key(subject, id), halt);
        change();
        tell(halt);
    }

    /** Lifts the halt, and tells it. @return whether there was one */
    public boolean lift(HaltSubject subject, int id) {
        if (halts.isEmpty() || !halts.containsKey(key(subject, id))) {
            return false;
        }
        forEachInstrument(subject, id, interruptions::willChange);
        halts.remove(key(subject, id));
        change();
        events.haltSet(subject, id, false, 0, "");
        forEachInstrument(subject, id, interruptions::hasEnded);
        return true;
    }

    /** Of a market none: its halt is a phase. */
    private void forEachInstrument(HaltSubject subject, int subjectId, IntConsumer action) {
        for (int id = 1; id <= instruments.highestId(); id++) {
            boolean isOfProduct =
                    subject == HaltSubject.PRODUCT && instruments.exists(id) && instruments.productId(id) == subjectId;
            if (isOfProduct || subject == HaltSubject.INSTRUMENT && id == subjectId) {
                action.accept(id);
            }
        }
    }

    private static long key(HaltSubject subject, int id) {
        return ((long) subject.ordinal() << ID_BITS) + id;
    }

    /** Looks at every instrument anew: halts change, and instruments are listed. */
    public void change() {
        areAny = false;
        for (int id = 1; id <= instruments.highestId(); id++) {
            halted[id] = instruments.exists(id)
                    && (halts.containsKey(key(HaltSubject.INSTRUMENT, id))
                            || halts.containsKey(key(HaltSubject.PRODUCT, instruments.productId(id))));
            areAny |= halted[id];
        }
        whenChanged.run();
    }

    /** An instrument is listed, perhaps in a halted product. */
    public void noteListing() {
        if (!halts.isEmpty()) {
            change();
        }
    }

    private void tell(Halt halt) {
        events.haltSet(halt.subject, halt.id, true, halt.sinceNs, halt.reason);
    }

    /** Tells a halt again. @return how many events */
    public int tellOf(HaltSubject subject, int id) {
        // Images are told among orders: no object for nothing.
        if (halts.isEmpty()) {
            return 0;
        }
        Halt halt = halts.get(key(subject, id));
        if (halt == null) {
            return 0;
        }
        tell(halt);
        return 1;
    }

    /** Forgets the halt of an instrument that is removed. */
    void removeInstrument(int instrumentId) {
        halts.remove(key(HaltSubject.INSTRUMENT, instrumentId));
        if (halted[instrumentId]) {
            change();
        }
    }

    /** Writes them all. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("operatorHalts");
        writer.writeInt(halts.size());
        for (Map.Entry<Long, Halt> entry : halts.entrySet()) {
            Halt halt = entry.getValue();
            writer.writeInt(halt.subject.ordinal());
            writer.writeInt(halt.id);
            writer.writeLong(halt.sinceNs);
            writer.writeText(halt.reason);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("operatorHalts");
        for (int left = reader.readInt(); left > 0; left--) {
            Halt halt =
                    new Halt(HaltSubject.of(reader.readInt()), reader.readInt(), reader.readLong(), reader.readText());
            halts.put(key(halt.subject, halt.id), halt);
        }
        change();
    }
}
