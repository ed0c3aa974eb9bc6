package org.calx.service.money.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Transaction;

/** The tables of a service's journals: entries, their legs, and the balance of each pocket that holds cash. */
public record JournalStore(Transaction sql) {
    /** One of the runtime's migrations. */
    public static final String MIGRATION = """
        CREATE TABLE calx_entry (id BIGINT PRIMARY KEY, deal_kind TEXT NOT NULL, deal_number BIGINT NOT NULL, type TEXT NOT NULL,
            time_s BIGINT NOT NULL, from_s BIGINT NOT NULL, to_s BIGINT NOT NULL, quantity BIGINT NOT NULL, currency TEXT NOT NULL);
        CREATE TABLE calx_leg (entry BIGINT NOT NULL, line INTEGER NOT NULL, purpose TEXT NOT NULL, micros BIGINT NOT NULL,
            from_account INTEGER NOT NULL, from_pocket TEXT NOT NULL, from_kind TEXT, from_number BIGINT,
            to_account INTEGER NOT NULL, to_pocket TEXT NOT NULL, to_kind TEXT, to_number BIGINT, PRIMARY KEY (entry, line));
        CREATE TABLE calx_deal_entry (deal_kind TEXT NOT NULL, deal_number BIGINT NOT NULL, account INTEGER NOT NULL, entry BIGINT NOT NULL,
            PRIMARY KEY (deal_kind, deal_number, account, entry));
        CREATE TABLE calx_pocket (deal_kind TEXT NOT NULL, deal_number BIGINT NOT NULL, name TEXT NOT NULL, account INTEGER NOT NULL,
            currency TEXT NOT NULL, micros BIGINT NOT NULL, PRIMARY KEY (deal_kind, deal_number, name, account, currency));
        CREATE TABLE calx_recount (deal_kind TEXT NOT NULL, deal_number BIGINT NOT NULL, body TEXT NOT NULL,
            PRIMARY KEY (deal_kind, deal_number));
        CREATE INDEX calx_pocket_account ON calx_pocket (account);
        ALTER TABLE calx_payment_link ADD COLUMN paying_deal TEXT;
        """;

    private static final String OF_DEAL = "deal_kind = ? AND deal_number = ?";

    /** A deal's entries are listed under each account in their legs, and all of them under this number. */
    private static final int ALL_ACCOUNTS = -1;

    /** Returns whether the service has posted no entry yet. */
    public boolean isEmpty() {
        return lastId() == 0;
    }

    /** Returns the id of the latest entry; 0 if there is none. */
    public long lastId() {
        return sql.number("SELECT MAX(id) FROM calx_entry");
    }

    /** Returns the legs of an entry. */
    public List<Leg> legs(long entryId) {
        return sql.query("SELECT * FROM calx_leg WHERE entry = ? ORDER BY line", JournalStore::readLeg, entryId);
    }

    /** Returns the next entries of all deals after an id, oldest first. */
    public List<PostedEntry> after(long entryId, int maxCount) {
        return select("id > ? ORDER BY id LIMIT ?", entryId, maxCount);
    }

    /** Returns a deal's next entries after an id, oldest first, with those of other deals that move its held cash. */
    public List<PostedEntry> of(DealId deal, long afterId, int maxCount) {
        return select(
                "id IN (SELECT entry FROM calx_deal_entry WHERE " + OF_DEAL
                        + " AND account = ? AND entry > ? ORDER BY entry LIMIT ?) ORDER BY id",
                deal.kind(),
                deal.number(),
                ALL_ACCOUNTS,
                afterId,
                maxCount);
    }

    /** Returns a deal's entries before an id, newest first. */
    List<PostedEntry> before(DealId deal, long beforeId, int maxCount) {
        return newest(deal, ALL_ACCOUNTS, beforeId, maxCount);
    }

    /** Returns a deal's entries before an id that have a leg of either of two accounts, newest first. */
    List<PostedEntry> before(DealId deal, int accountId, int proxyId, long beforeId, int maxCount) {
        return Stream.of(accountId, proxyId)
                .distinct()
                .flatMap(party -> newest(deal, party, beforeId, maxCount).stream())
                .distinct()
                .sorted(Comparator.comparingLong(PostedEntry::id).reversed())
                .limit(maxCount)
                .toList();
    }

    private List<PostedEntry> newest(DealId deal, int accountId, long beforeId, int maxCount) {
        return select(
                "id IN (SELECT entry FROM calx_deal_entry WHERE " + OF_DEAL
                        + " AND account = ? AND entry < ? ORDER BY entry DESC LIMIT ?) ORDER BY id DESC",
                deal.kind(),
                deal.number(),
                accountId,
                beforeId,
                maxCount);
    }

    /** Returns the micros in each pocket of a deal that is not empty. */
    public Map<Pocket, Long> heldMicros(DealId deal, Currency currency) {
        Map<Pocket, Long> held = new LinkedHashMap<>();
        balances(deal).stream()
                .filter(balance -> balance.currency() == currency)
                .forEach(balance -> held.put(balance.pocket(), balance.micros()));
        return held;
    }

    /** Returns the stored balance of each pocket of a deal that is not empty. */
    List<Balance> balances(DealId deal) {
        return sql.query(
                "SELECT name, account, currency, micros FROM calx_pocket WHERE " + OF_DEAL + " ORDER BY name, account",
                row -> new Balance(
                        Pocket.held(deal, row.getString(1), row.getInt(2)),
                        Currency.valueOf(row.getString(3)),
                        row.getLong(4)),
                deal.kind(),
                deal.number());
    }

    /** Overwrites a deal's stored balances. */
    void replaceBalances(DealId deal, List<Balance> balances) {
        sql.update("DELETE FROM calx_pocket WHERE " + OF_DEAL, deal.kind(), deal.number());
        balances.forEach(balance -> changeBalance(balance.pocket(), balance.currency(), balance.micros()));
    }

    /** Returns the sums that the audit has last stored for a deal. */
    Optional<Recount.Checkpoint> checkpoint(DealId deal) {
        return sql.first(
                "SELECT body FROM calx_recount WHERE " + OF_DEAL,
                row -> ApiJson.MAPPER.readValue(row.getString(1), Recount.Checkpoint.class),
                deal.kind(),
                deal.number());
    }

    void saveCheckpoint(DealId deal, Recount.Checkpoint checkpoint) {
        sql.update(
                "INSERT INTO calx_recount VALUES (?, ?, ?) ON CONFLICT (deal_kind, deal_number) DO UPDATE SET body = excluded.body",
                deal.kind(),
                deal.number(),
                ApiJson.MAPPER.writeValueAsString(checkpoint));
    }

    /** Returns the deals that hold cash. */
    List<DealId> dealsHolding() {
        return sql.query(
                "SELECT DISTINCT deal_kind, deal_number FROM calx_pocket ORDER BY 1, 2", JournalStore::readDeal);
    }

    /** Returns the first deals that hold an account's cash. */
    List<DealId> dealsHolding(int accountId, int maxCount) {
        return sql.query(
                "SELECT DISTINCT deal_kind, deal_number FROM calx_pocket WHERE account = ? ORDER BY 1, 2 LIMIT ?",
                JournalStore::readDeal,
                accountId,
                maxCount);
    }

    /** Returns the accounts whose cash any deal holds. */
    List<Integer> accountsHolding() {
        return sql.query("SELECT DISTINCT account FROM calx_pocket", row -> row.getInt(1));
    }

    /** Stores an entry, and changes the balances of its pockets. */
    PostedEntry append(Entry entry, long timeS) {
        long id = sql.nextId("calx_entry");
        Period period = entry.period();
        sql.update(
                "INSERT INTO calx_entry VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                entry.deal().kind(),
                entry.deal().number(),
                entry.type(),
                timeS,
                period.fromS(),
                period.toS(),
                period.quantity(),
                entry.currency().name());
        addToDeal(entry.deal(), id, entry.legs());
        Map<Pocket, Long> changesMicros = new LinkedHashMap<>();
        for (int line = 0; line < entry.legs().size(); line++) {
            Leg leg = entry.legs().get(line);
            insertLeg(id, line, leg);
            changesMicros.merge(leg.from(), -leg.micros(), Math::addExact);
            changesMicros.merge(leg.to(), leg.micros(), Math::addExact);
        }
        changesMicros.keySet().removeIf(pocket -> !pocket.isHeld());
        changesMicros.forEach((pocket, micros) -> {
            changeBalance(pocket, entry.currency(), micros);
            if (!pocket.deal().equals(entry.deal())) {
                addToDeal(pocket.deal(), id, entry.legs());
            }
        });
        return new PostedEntry(id, timeS, entry);
    }

    private void addToDeal(DealId deal, long entryId, List<Leg> legs) {
        Set<Integer> accountIds = new TreeSet<>(Set.of(ALL_ACCOUNTS));
        for (Leg leg : legs) {
            accountIds.add(leg.from().accountId());
            accountIds.add(leg.to().accountId());
        }
        for (int accountId : accountIds) {
            sql.update(
                    "INSERT INTO calx_deal_entry VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    deal.kind(),
                    deal.number(),
                    accountId,
                    entryId);
        }
    }

    private void insertLeg(long entryId, int line, Leg leg) {
        List<Object> values = new ArrayList<>(List.of(entryId, line, leg.purpose(), leg.micros()));
        for (Pocket pocket : List.of(leg.from(), leg.to())) {
            values.add(pocket.accountId());
            values.add(pocket.name());
            values.add(pocket.isHeld() ? pocket.deal().kind() : null);
            values.add(pocket.isHeld() ? pocket.deal().number() : null);
        }
        sql.update("INSERT INTO calx_leg VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", values.toArray());
    }

    private void changeBalance(Pocket pocket, Currency currency, long micros) {
        DealId deal = pocket.deal();
        long balanceMicros = sql.number(
                "INSERT INTO calx_pocket VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (deal_kind, deal_number, name, account, currency)"
                        + " DO UPDATE SET micros = calx_pocket.micros + excluded.micros RETURNING micros",
                deal.kind(),
                deal.number(),
                pocket.name(),
                pocket.accountId(),
                currency.name(),
                micros);
        if (balanceMicros == 0) {
            sql.update("DELETE FROM calx_pocket WHERE " + OF_DEAL + " AND micros = 0", deal.kind(), deal.number());
        }
    }

    private List<PostedEntry> select(String condition, Object... arguments) {
        return sql.query("SELECT * FROM calx_entry WHERE " + condition, this::readEntry, arguments);
    }

    private PostedEntry readEntry(ResultSet row) throws SQLException {
        long id = row.getLong("id");
        Entry entry = new Entry(
                readDeal(row),
                row.getString("type"),
                new Period(row.getLong("from_s"), row.getLong("to_s"), row.getLong("quantity")),
                Currency.valueOf(row.getString("currency")),
                legs(id));
        return new PostedEntry(id, row.getLong("time_s"), entry);
    }

    private static DealId readDeal(ResultSet row) throws SQLException {
        return new DealId(row.getString("deal_kind"), row.getLong("deal_number"));
    }

    private static Leg readLeg(ResultSet row) throws SQLException {
        return new Leg(
                row.getString("purpose"), readPocket(row, "from_"), readPocket(row, "to_"), row.getLong("micros"));
    }

    private static Pocket readPocket(ResultSet row, String side) throws SQLException {
        String kind = row.getString(side + "kind");
        return new Pocket(
                row.getInt(side + "account"),
                row.getString(side + "pocket"),
                kind == null ? null : new DealId(kind, row.getLong(side + "number")));
    }
}
