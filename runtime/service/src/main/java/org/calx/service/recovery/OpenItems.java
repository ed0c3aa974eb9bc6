package org.calx.service.recovery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.model.OperatorCommand;
import org.calx.service.recovery.RecoveryApi.ItemState;
import org.calx.service.recovery.RecoveryApi.OperatorStep;
import org.calx.service.store.EntityTable;
import org.calx.service.store.Transaction;

/** A store's register of open items. Closed ones stay, as the record of who decided what. */
public record OpenItems(Transaction sql) {
    static final String MIGRATION = """
            CREATE TABLE calx_open_item (id BIGINT PRIMARY KEY, kind TEXT NOT NULL, item_key TEXT NOT NULL,
                is_open BOOLEAN NOT NULL, freezes BOOLEAN NOT NULL, body TEXT NOT NULL);
            CREATE INDEX calx_open_item_key ON calx_open_item (item_key);
            CREATE INDEX calx_open_item_open ON calx_open_item (is_open, kind);
            """;

    static final EntityTable<OpenItem> TABLE = EntityTable.of("calx_open_item", OpenItem.class, item -> item.id)
            .column("kind", item -> item.difference.kind())
            .column("item_key", OpenItem::key)
            .column("is_open", item -> item.state != ItemState.CLOSED)
            .column("freezes", OpenItem::freezes);

    /** Opens an item, or brings the open one with the same kind and key up to date. */
    public OpenItem report(Difference difference) {
        OpenItem item = find(difference.kind(), difference.key()).orElseGet(OpenItem::new);
        if (!difference.equals(item.difference)) {
            item.id = item.id == 0 ? TABLE.nextId(sql) : item.id;
            item.difference = difference;
            save(item);
        }
        return item;
    }

    /** The same for a witness that repeats itself: what an operator has decided is not opened again. */
    public void reportOnce(Difference difference) {
        if (TABLE.select(sql, "item_key = ? AND kind = ?", difference.key(), difference.kind()).stream()
                .allMatch(item -> item.decision == null)) {
            report(difference);
        }
    }

    /** Takes all present differences of a kind, and closes the items of those that have vanished. */
    public void replace(String kind, List<Difference> differences) {
        Set<String> keys = differences.stream().map(Difference::key).collect(Collectors.toSet());
        open(kind).stream().filter(item -> !keys.contains(item.key())).forEach(this::closeVanished);
        differences.forEach(this::reportOnce);
    }

    /** The item of a difference, unless it is closed. */
    public Optional<OpenItem> find(String kind, String key) {
        return TABLE.select(sql, "item_key = ? AND kind = ? AND is_open = ?", key, kind, true).stream()
                .findFirst();
    }

    /** The items of a kind that are not closed, oldest first. */
    public List<OpenItem> open(String kind) {
        return TABLE.select(sql, "is_open = ? AND kind = ? ORDER BY id", true, kind);
    }

    /** Returns all items that may have a deal's lost payments or corrections, also the closed ones. */
    public List<OpenItem> paymentsOf(String deal, long number) {
        return TABLE
                .select(
                        sql,
                        "kind = ? AND (item_key LIKE ? OR item_key = ?) ORDER BY id",
                        Recovery.PAYMENTS,
                        "% " + number,
                        DealHooks.UNNUMBERED)
                .stream()
                .filter(item -> item.difference.deal().equals(deal) || DealHooks.UNNUMBERED.equals(item.key()))
                .toList();
    }

    /** How many open items of a kind have a key that begins so. */
    public long countOpen(String kind, String keyStart) {
        return TABLE.count(sql, "is_open = ? AND kind = ? AND item_key LIKE ?", true, kind, keyStart + "%");
    }

    /** Whether there has ever been an item of a kind. */
    public boolean hasHad(String kind) {
        return TABLE.count(sql, "kind = ?", kind) > 0;
    }

    /** The same with a key. */
    public boolean hasHad(String kind, String key) {
        return TABLE.count(sql, "item_key = ? AND kind = ?", key, kind) > 0;
    }

    /** The keys of the deals that must not change. */
    public Set<String> frozen() {
        return Set.copyOf(sql.query(
                "SELECT item_key FROM calx_open_item WHERE is_open = ? AND freezes", row -> row.getString(1), true));
    }

    /** Leaves a decided item open until the log shows a command, which {@code calx recover} signs. */
    public void await(OpenItem item, OperatorCommand command) {
        item.step = OperatorStep.of(command);
        item.note = "it waits for an operator's signature, which calx venue recover gives";
        save(item);
    }

    /** Notes that the store relies on one of an item's lost holds again, so that no decision releases it. */
    public void adoptHold(OpenItem item, CashCommand hold) {
        new DealBalances(sql, item.key()).add(hold.withMicros(-hold.micros()));
    }

    /** Returns whether an operator has dismissed a difference with the same kind, key and data. */
    public boolean isDismissed(Difference difference) {
        return TABLE.select(sql, "item_key = ? AND kind = ?", difference.key(), difference.kind()).stream()
                .filter(item -> item.decision != null && item.decision.decision() == RecoveryApi.ItemDecision.DISMISS)
                .anyMatch(item -> item.difference.data().equals(difference.data()));
    }

    /** Ends an item whose difference has gone without a decision. */
    public void closeVanished(OpenItem item) {
        close(item, "the difference has gone");
    }

    /** Ends an item. */
    public void close(OpenItem item, String outcome) {
        item.note = outcome;
        item.step = null;
        item.takeMoves();
        move(item, ItemState.CLOSED);
    }

    void move(OpenItem item, ItemState state) {
        item.state = state;
        save(item);
    }

    void save(OpenItem item) {
        TABLE.save(sql, item);
    }
}
