package org.calx.consortium.internal.node;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Member;
import org.calx.consortium.Outcome;
import org.calx.consortium.Rejection;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.rules.Machine;
import org.calx.consortium.internal.rules.MemoryRows;
import org.calx.consortium.internal.rules.Rows;

/** The ledger's rules without consensus, for tests: each entry gets a block at once. No validator signs, so there are no receipts. */
public final class InProcessLedger extends RowLedger {
    private final Rows rows = new MemoryRows();
    private final Machine machine = new Machine(rows);
    private volatile boolean halted;

    /** Founds a ledger. */
    public InProcessLedger(String chainId, List<Member> founders) {
        machine.found(chainId, founders, System.currentTimeMillis());
    }

    /** Stops or resumes the making of blocks. */
    public void setHalted(boolean halted) {
        this.halted = halted;
    }

    @Override
    public synchronized Outcome submit(SignedEntry entry) {
        if (!machine.isDecided(entry)) {
            Optional<Rejection> reason =
                    entry.isAuthentic() ? machine.screen(entry) : Optional.of(Rejection.BAD_SIGNATURE);
            if (reason.isPresent()) {
                return new Outcome.Rejected(reason.get(), Optional.empty());
            } else if (halted) {
                return new Outcome.Unknown("no block holds the entry yet");
            }
            Instant now = Instant.now();
            List<Optional<SignedEntry>> entries = List.of(Optional.of(SignedEntry.parse(entry.bytes())));
            machine.commit(
                    machine.execute(machine.tip().height() + 1, now.getEpochSecond(), entries, List.of()),
                    now.toEpochMilli());
        }
        return LedgerJson.read(rows.get(Rows.outcome(entry.id())).orElseThrow(), Outcome.class);
    }

    @Override
    public Progress progress() {
        return new Progress(
                machine.tip().height(), Instant.ofEpochMilli(machine.tip().storedMs()), halted, false);
    }

    @Override
    public Optional<String> receipt(Hash entryId) {
        return Optional.empty();
    }

    @Override
    List<Optional<String>> values(List<String> keys) {
        return keys.stream().map(rows::get).toList();
    }

    @Override
    List<String> keys(String after, String before) {
        return rows.keys(after, before, LIENS_PER_PAGE);
    }
}
