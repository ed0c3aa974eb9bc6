package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.calx.grid.money.journal.EntryBill.Item;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.recovery.Auditor;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.recovery.RecoveryApi.ItemState;
import org.calx.service.store.Transaction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Compares bills with the journal, pass after pass. All differences make one item, and the pass after its booking repairs them. */
@NullMarked
public final class BillAudit implements Auditor {
    private static final String KIND = "bills";
    private static final String BOOKING = "the journal stands, and bills and earnings are written again from it";
    private static final String CHARGES = """
            SELECT concat_ws(' ', c.id, lease, account, seller, cluster, model, tier, kind, from_s, to_s, unit_s, c.micros, booked_s, billed_s,
                COALESCE(t.micros, 0), COALESCE(t.bps, 0)) FROM charge c LEFT JOIN charge_tax t ON t.charge = c.id WHERE id > ? AND id <= ?""";
    private static final String EARNINGS =
            "SELECT account, month, micros FROM opening_earning UNION ALL SELECT account, month, -micros FROM earning";
    private static final int MAX_ENTRIES_PER_STEP = 100;
    private static final long STEP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PASS_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Recovery recovery;
    private Pass pass = new Pass();
    private long lastStepNs;
    private long pauseNs;

    private record Stored(long id, long entryId, long lastChargeId, String terms) {}

    /** Takes the decisions on its item. */
    public BillAudit(Recovery recovery) {
        this.recovery = recovery;
        recovery.onDecision(KIND, (_, _, decision) -> {
            pass = new Pass();
            pauseNs = 0;
            return decision.decision() == ItemDecision.BOOK ? Optional.empty() : Optional.of("dismissed");
        });
    }

    @Override
    public void checkSlice(long nowNs) {
        if (pauseNs == 0 || nowNs - lastStepNs >= pauseNs) {
            Pass current = pass;
            // A step that fails ends its pass too.
            pass = new Pass();
            boolean hasEnded = recovery.transact(sql -> current.advance(sql, MAX_ENTRIES_PER_STEP));
            pass = hasEnded ? pass : current;
            lastStepNs = nowNs;
            pauseNs = hasEnded ? PASS_PAUSE_NS : STEP_INTERVAL_NS;
        }
    }

    @Override
    public List<String> checkAll() {
        pass = new Pass();
        recovery.transact(sql -> new Pass().advance(sql, Integer.MAX_VALUE));
        return recovery.transact(sql -> new OpenItems(sql).open(KIND)).stream()
                .map(item -> item.difference.description())
                .toList();
    }

    private static final class Pass {
        private final Map<Item, Long> missingMicros = new HashMap<>();
        private String firstFinding = "";
        private long fingerprint;
        private long lastId;

        /** Takes the next entries, and returns whether the pass has ended. */
        boolean advance(Transaction sql, int maxEntries) {
            boolean repairs = new OpenItems(sql).open(KIND).stream().anyMatch(item -> item.state == ItemState.BOOKING);
            long afterId = sql.number("SELECT last_charge FROM bill_terms WHERE id = ?", lastId);
            List<Stored> entries = sql.query(
                    "SELECT * FROM bill_terms WHERE id > ? ORDER BY id LIMIT ?",
                    row -> new Stored(row.getLong(1), row.getLong(2), row.getLong(3), row.getString(4)),
                    lastId,
                    maxEntries);
            List<List<Object>> rows = new ArrayList<>();
            for (Stored entry : entries) {
                try {
                    EntryBill.Terms terms = ApiJson.MAPPER.readValue(entry.terms, EntryBill.Terms.class);
                    EntryBill bill = new EntryBill(terms, new JournalStore(sql).legs(entry.entryId));
                    terms.charges().keySet().forEach(index -> rows.add(bill.row(index)));
                    bill.earnedMicros.forEach(
                            (item, micros) -> missingMicros.merge(bill.month(item), micros, Long::sum));
                } catch (JacksonException | IndexOutOfBoundsException _) {
                    report(new OpenItems(sql), repairs, "entry " + entry.entryId + " is damaged", null);
                    return true;
                }
                lastId = entry.id;
            }
            boolean isLast = entries.size() < maxEntries;
            compareCharges(sql, rows, afterId, isLast ? Long.MAX_VALUE : entries.getLast().lastChargeId, repairs);
            if (isLast) {
                compareEarnings(sql, repairs);
                report(new OpenItems(sql), repairs, repairs ? "" : firstFinding, BOOKING);
            }
            return isLast;
        }

        private void compareCharges(
                Transaction sql, List<List<Object>> rows, long afterId, long toId, boolean repairs) {
            Set<String> wrong = new TreeSet<>(sql.query(CHARGES, row -> row.getString(1), afterId, toId));
            for (List<Object> row : rows) {
                String text = row.stream().map(String::valueOf).collect(Collectors.joining(" "));
                if (!wrong.remove(text)) {
                    wrong.add(text);
                }
            }
            wrong.forEach(text -> note("charge " + text.split(" ")[0], text));
            if (repairs && !wrong.isEmpty()) {
                sql.update("DELETE FROM charge WHERE id > ? AND id <= ?", afterId, toId);
                sql.update("DELETE FROM charge_tax WHERE charge > ? AND charge <= ?", afterId, toId);
                rows.forEach(row -> Statements.insertCharge(sql, row));
            }
        }

        private void compareEarnings(Transaction sql, boolean repairs) {
            sql.query(EARNINGS, row -> Map.entry(new Item(row.getInt(1), row.getString(2)), row.getLong(3)))
                    .forEach(sum -> missingMicros.merge(sum.getKey(), sum.getValue(), Long::sum));
            missingMicros.values().removeIf(micros -> micros == 0);
            missingMicros.forEach((month, micros) -> {
                note("what account " + month.accountId() + " earned in " + month.text(), month + " " + micros);
                if (repairs) {
                    Statements.addEarning(sql, month, micros);
                }
            });
        }

        private void note(String name, String content) {
            firstFinding = firstFinding.isEmpty() ? "they differ from the journal, first in " + name : firstFinding;
            fingerprint += content.hashCode();
        }

        private void report(OpenItems items, boolean isBooked, String finding, @Nullable String booking) {
            if (isBooked) {
                items.open(KIND).forEach(item -> items.close(item, "booked"));
            }
            Difference found = Difference.of(KIND, "the bills", finding)
                    .withRemedies(booking, null)
                    .withData(List.of(fingerprint, booking == null));
            if (finding.isEmpty() || items.isDismissed(found)) {
                items.open(KIND).forEach(items::closeVanished);
            } else {
                items.report(found);
            }
        }
    }
}
