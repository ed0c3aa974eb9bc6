package org.calx.service.recovery;

import java.util.Optional;
import org.calx.service.method.ApiJson;

/**
 * A hold, release or payment on which log and store disagree.
 *
 * @param timeNs log time
 * @param purpose that of the payment's subject; empty if the log does not name it
 * @param units those of that subject
 * @param entry the journal entry that caused it; empty if the log does not name one, as that of an earlier release
 */
public record LostMove(
        CashCommand cash, Witness witness, long timeNs, String purpose, long units, Optional<EntryNote> entry) {
    static final String NOTE = "move";

    /** Creates one without an entry. */
    public LostMove(CashCommand cash, Witness witness, long timeNs, String purpose, long units) {
        this(cash, witness, timeNs, purpose, units, Optional.empty());
    }

    /** Who remembers it. */
    public enum Witness {
        LOG("the log has, and the store lacks"),
        STORE("the store has, and the log lacks"),
        ARCHIVE("the archive has, and the restored venue lacks");

        final String text;

        Witness(String text) {
            this.text = text;
        }
    }

    /**
     * The note from which the service learns of one.
     *
     * @param events where the present log has it
     */
    public static LostNote note(long timeNs, Witness witness, CashCommand cash, CashEvents.Place events) {
        return LostNote.of(timeNs, NOTE, ApiJson.MAPPER.writeValueAsString(new Noted(witness, cash, events)));
    }

    static LostMove correction(String deal, CashCommand cash, Witness witness, long timeNs) {
        return new LostMove(cash, witness, timeNs, "", 0, Optional.of(EntryNote.ofCorrection(deal)));
    }

    /** Returns the type of its entry, or {@code recovered} if the log names none. */
    public String type() {
        return entry.map(EntryNote::type).orElse(PaymentItems.UNKNOWN_PURPOSE);
    }

    /** Returns the deal of its entry, or that of all unnumbered payments if the log names none. */
    public String entryDeal() {
        return entry.map(EntryNote::deal).orElse(DealHooks.UNNUMBERED);
    }

    LostMove with(CashCommand otherCash, Witness otherWitness) {
        return new LostMove(otherCash, otherWitness, timeNs, purpose, units, entry);
    }

    record Noted(Witness witness, CashCommand cash, CashEvents.Place events) {}
}
