package org.calx.core.contract;

import java.util.List;
import java.util.function.Predicate;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.StagePayoffCode;
import org.calx.model.Digest;
import org.calx.model.PayoffCode;
import org.calx.model.PayoffEngine;
import org.calx.model.PayoffRun;
import org.calx.model.PayoffTerms;
import org.calx.model.RejectReason;

/** The staged modules of programmable payoffs. When every slot is taken, a new module replaces one that no instrument uses. */
public final class PayoffModules {
    /** Modules that are kept. */
    public static final int SLOTS = 256;

    private static final int NONE = -1;

    private final PayoffCode[] slots = new PayoffCode[SLOTS];
    private int nextSlot;
    private PayoffEngine engine;

    /**
     * Adds the next part of a module and emits {@code payoffCodeStaged}, or returns why not and changes nothing. Offset 0 restarts an
     * incomplete module.
     */
    public RejectReason stage(StagePayoffCode part, Predicate<Digest> isUsed, ExchangeEvents events) {
        int slot = find(part.module());
        PayoffCode known = slot == NONE ? null : slots[slot];
        if (known != null && known.isComplete()) {
            return RejectReason.ALREADY_DEFINED;
        }
        if (!follows(part, known)) {
            return RejectReason.INVALID_PARAMETER;
        }
        PayoffCode code = new PayoffCode(part.module(), part.lengthBytes());
        if (part.offsetBytes() > 0) {
            known.parts().forEach(earlier -> code.add(earlier.offsetBytes(), earlier.codeWords()));
        }
        code.add(part.offsetBytes(), part.codeWords());
        if (code.isComplete()
                && !(PayoffCode.digestOf(code.bytes()).equals(code.digest()) && engine().admits(code.bytes()))) {
            return RejectReason.PAYOFF_CODE_REJECTED;
        }
        slot = slot == NONE ? takeSlot(isUsed) : slot;
        if (slot == NONE) {
            return RejectReason.CAPACITY_REACHED;
        }
        slots[slot] = code;
        emit(slot, code.parts().getLast(), events);
        return RejectReason.NONE;
    }

    private static boolean follows(StagePayoffCode part, PayoffCode known) {
        boolean isNext = part.offsetBytes() == 0
                || known != null
                        && known.lengthBytes() == part.lengthBytes()
                        && known.receivedBytes() == part.offsetBytes();
        return isNext
                && NumericBounds.isWithin(part.lengthBytes(), 1, PayoffTerms.MAX_MODULE_BYTES)
                && part.codeWords().length == PayoffCode.wordsAt(part.offsetBytes(), part.lengthBytes());
    }

    private int takeSlot(Predicate<Digest> isUsed) {
        for (int i = 0; i < SLOTS; i++) {
            int slot = (nextSlot + i) % SLOTS;
            if (slots[slot] == null || !isUsed.test(slots[slot].digest())) {
                nextSlot = (slot + 1) % SLOTS;
                return slot;
            }
        }
        return NONE;
    }

    private int find(Digest module) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (slots[slot] != null && slots[slot].digest().equals(module)) {
                return slot;
            }
        }
        return NONE;
    }

    boolean has(Digest module) {
        int slot = find(module);
        return slot != NONE && slots[slot].isComplete();
    }

    PayoffRun run(PayoffTerms terms, long[] fixingsMicros, long[] secondFixingsMicros) {
        return engine().run(slots[find(terms.module())].bytes(), terms, fixingsMicros, secondFixingsMicros);
    }

    /** Loaded on first use, so that a venue without payoffs needs none. */
    private PayoffEngine engine() {
        if (engine == null) {
            engine = PayoffEngine.installed();
        }
        return engine;
    }

    /** Emits the parts of a slot's module. @return how many events */
    public int writeImage(int slot, ExchangeEvents events) {
        List<StagePayoffCode> parts = slots[slot] == null ? List.of() : slots[slot].parts();
        parts.forEach(part -> emit(slot, part, events));
        return parts.size();
    }

    private static void emit(int slot, StagePayoffCode part, ExchangeEvents events) {
        events.payoffCodeStaged(slot, part.module(), part.lengthBytes(), part.offsetBytes(), part.codeWords());
    }

    /** Writes every part with its slot. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("payoffModules");
        writer.writeInt(nextSlot);
        for (int slot = 0; slot < SLOTS; slot++) {
            for (StagePayoffCode part : slots[slot] == null ? List.<StagePayoffCode>of() : slots[slot].parts()) {
                writer.writeInt(slot);
                PayoffRows.write(writer, part);
            }
        }
        writer.writeInt(NONE);
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("payoffModules");
        nextSlot = reader.readInt();
        for (int slot = reader.readInt(); slot != NONE; slot = reader.readInt()) {
            StagePayoffCode part = PayoffRows.readPart(reader);
            if (slots[slot] == null) {
                slots[slot] = new PayoffCode(part.module(), part.lengthBytes());
            }
            slots[slot].add(part.offsetBytes(), part.codeWords());
        }
    }
}
