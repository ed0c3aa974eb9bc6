package org.calx.records;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.gateway.history.HistoryPage;
import org.calx.gateway.history.HistoryQuery;
import org.calx.gateway.history.HistoryQuery.Subject;
import org.calx.gateway.json.Json;
import org.calx.service.method.ApiException;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/** Answers one {@link HistoryQuery} from the store. */
public final class History {
    private static final String ANY = "any";
    private static final String SEQUENCE = "event_sequence";
    private static final String INSTRUMENT = "instrument_name";

    /** Times are clamped to this, far from where arithmetic on them overflows. */
    private static final long MAX_MS = 1L << 60;

    private final Transaction transaction;
    private final int account;
    private final HistoryQuery query;
    private final long fromMs;
    private final long toMs;

    private History(Transaction transaction, int account, HistoryQuery query) {
        this.transaction = transaction;
        this.account = account;
        this.query = query;
        fromMs = Math.clamp(query.startTimestamp().orElse(-MAX_MS), -MAX_MS, MAX_MS);
        toMs = Math.clamp(query.endTimestamp().orElse(MAX_MS), -MAX_MS, MAX_MS);
    }

    /**
     * Reads a page.
     *
     * @param account whose history; 0 for the market's
     * @throws ApiException if the query is invalid or names an instrument that was never listed
     */
    public static HistoryPage page(Transaction transaction, int account, HistoryQuery query) {
        for (Optional<String> text :
                List.of(query.instrumentName(), query.currency(), query.kind(), query.query(), query.continuation())) {
            if (text.orElse("").indexOf(0) >= 0) {
                throw RecordsApi.NOT_FOUND.because("no name has a NUL character");
            }
        }
        return new History(transaction, account, query).page();
    }

    private HistoryPage page() {
        Optional<Object[]> instrument = query.instrumentName().map(this::instrument);
        if (query.subject() == Subject.CANDLES) {
            return candles(
                    instrument.orElseThrow(() -> ApiException.invalid(INSTRUMENT, "candles need an instrument")));
        }
        Select select = select();
        Optional<Long> total =
                select.table() == Tables.PAYMENTS ? Optional.of(select.count(transaction)) : Optional.empty();
        query.continuation().ifPresent(position -> select.beyond(position, query.oldestFirst()));
        List<Object[]> found = select.rows(transaction, query.oldestFirst(), query.count() + 1, query.offset());
        List<Object[]> rows = found.subList(0, Math.min(found.size(), query.count()));
        return new HistoryPage(
                rows.stream()
                        .<JsonNode>map(cells -> select.table() == Tables.ORDERS
                                ? OrderRows.json(cells)
                                : select.table().join(cells, false))
                        .toList(),
                found.size() > rows.size() ? Optional.of(select.position(rows.getLast())) : Optional.empty(),
                total,
                completeFrom(instrument));
    }

    private Select select() {
        return switch (query.subject()) {
            case TRADES -> trades();
            case ORDERS -> orders();
            case REJECTS -> inInstruments(timed(own(Tables.REJECTS, SEQUENCE)), INSTRUMENT);
            case TRANSACTIONS -> transactions();
            case SETTLEMENTS -> {
                Select select = new Select(Tables.SETTLEMENTS, List.of(SEQUENCE)).where("account_id = ?", account);
                query.query().filter(type -> !type.isEmpty()).ifPresent(type -> select.where("type = ?", type));
                yield inInstruments(timed(select), INSTRUMENT);
            }
            case DEPOSITS -> payments("deposit");
            case WITHDRAWALS -> payments("withdrawal");
            case TRANSFERS -> payments("transfer");
            case FIXINGS ->
                new Select(Tables.FIXINGS, List.of("fixing_date"))
                        .where(
                                "UPPER(index_name) = ?",
                                currency().orElseThrow(() -> ApiException.invalid("currency", "fixings need an index")))
                        .where("timestamp_ms BETWEEN ? AND ?", fromMs, toMs);
            case INSTRUMENTS, CANDLES ->
                inInstruments(new Select(Tables.INSTRUMENTS, Tables.INSTRUMENTS.key()), INSTRUMENT);
        };
    }

    private Select trades() {
        Select select =
                account == 0 ? new Select(Tables.TRADES, List.of(SEQUENCE)) : own(Tables.FILLS, SEQUENCE, "liquidity");
        select.where("busted = 0");
        query.orderId().ifPresent(id -> {
            requireAccount();
            select.where("order_id = ?", id);
        });
        bound(select, "trade_id", query.startId(), query.endId());
        bound(select, "trade_seq", query.startSeq(), query.endSeq());
        return inInstruments(timed(select), account == 0 ? INSTRUMENT : "order_instrument");
    }

    /** Trade ids, and trade numbers within an instrument, rise with the events, so a bound on them also bounds the scan. */
    private void bound(Select select, String column, Optional<Long> first, Optional<Long> last) {
        first.ifPresent(value -> select.where(column + " >= ?", value));
        last.ifPresent(value -> select.where(column + " <= ?", value));
        // The fills of an order in a spread also carry the numbers of its legs.
        Optional<String> name = query.instrumentName()
                .filter(each ->
                        account == 0 || !"future_combo".equals(Tables.INSTRUMENTS.cell(instrument(each), "kind")));
        if ("trade_id".equals(column) || name.isPresent()) {
            first.ifPresent(
                    value -> select.where("event_sequence >= ?", eventOf(column, ">=", "", value, Long.MAX_VALUE)));
            last.ifPresent(value -> select.where("event_sequence <= ?", eventOf(column, "<=", " DESC", value, 0)));
        }
    }

    private long eventOf(String column, String comparison, String order, long value, long otherwise) {
        boolean byId = "trade_id".equals(column);
        String sql = "SELECT event_sequence FROM trades WHERE %s %s ?%s ORDER BY %s%s LIMIT 1"
                .formatted(column, comparison, byId ? "" : " AND instrument_name = ?", column, order);
        Object[] arguments = byId
                ? new Object[] {value}
                : new Object[] {value, query.instrumentName().orElseThrow()};
        return transaction.first(sql, row -> row.getLong(1), arguments).orElse(otherwise);
    }

    private Select orders() {
        Select select = own(Tables.ORDERS, SEQUENCE, "order_id");
        if (query.orderId().isPresent()) {
            return select.where("order_id = ?", query.orderId().get());
        }
        select.where(query.includeUnfilled() ? "closed = 1" : "closed = 1 AND filled_amount > 0");
        return inInstruments(timed(select), INSTRUMENT);
    }

    private Select transactions() {
        Select select = timed(own(Tables.TRANSACTIONS, SEQUENCE));
        query.instrumentName().ifPresent(name -> select.where("instrument_name = ?", name));
        currency()
                .ifPresent(code -> select.where(
                        "currency = ? OR " + exists(INSTRUMENT, "? IN (UPPER(i.product), UPPER(i.commodity))"),
                        code,
                        code));
        String word = query.query().orElse("").strip().toLowerCase(Locale.ROOT);
        if (word.matches("[1-9][0-9]{0,17}")) {
            return select.where("? IN (trade_id, order_id)", Long.parseLong(word));
        }
        if (word.isEmpty()) {
            return select;
        }
        String side = word.matches("[a-z-]+") ? "% " + word + " %" : "";
        return select.where(
                "? IN (type, user_role, LOWER(instrument_name)) OR ' ' || side || ' ' LIKE ? OR "
                        + exists(INSTRUMENT, "i.kind = ?"),
                word,
                side,
                word);
    }

    private Select payments(String type) {
        Select select = own(Tables.PAYMENTS, "payment_id")
                .where("type = ? AND timestamp_ms BETWEEN ? AND ?", type, fromMs, toMs);
        currency().ifPresent(code -> select.where("currency = ?", code));
        return select;
    }

    private HistoryPage candles(Object[] instrument) {
        if (1_440 % query.resolution() != 0 || query.oldestFirst() || query.offset() != 0) {
            throw ApiException.invalid("resolution", "must divide 1440; candles come newest first and take no offset");
        }
        long lastMs = toMs;
        if (query.continuation().isPresent()) {
            if (!query.continuation().get().matches("[0-9]{1,18}")) {
                throw ApiException.invalid("continuation", "must be the continuation of an earlier page");
            }
            lastMs = Math.min(toMs, Long.parseLong(query.continuation().get()) - 1);
        }
        long unitsPerLot =
                Tables.INSTRUMENTS.join(instrument, false).get("contract_size").longValue();
        List<JsonNode> found = Candles.read(
                transaction,
                query.instrumentName().orElseThrow(),
                query.resolution(),
                fromMs,
                lastMs,
                query.count() + 1,
                unitsPerLot);
        List<JsonNode> rows = found.subList(0, Math.min(found.size(), query.count()));
        return new HistoryPage(
                rows,
                found.size() > rows.size()
                        ? Optional.of(Json.write(rows.getLast().get("tick")))
                        : Optional.empty(),
                Optional.empty(),
                completeFrom(Optional.of(instrument)));
    }

    private Select own(Table table, String... key) {
        requireAccount();
        return new Select(table, List.of(key)).where("account_id = ?", account);
    }

    private void requireAccount() {
        if (account == 0) {
            throw ApiException.invalid("subject", "an account's history needs " + HistoryQuery.PRIVATE_METHOD);
        }
    }

    private Select timed(Select select) {
        if (query.startTimestamp().isPresent()) {
            select.where(
                    "timestamp_ms >= ? AND event_sequence >= ?",
                    fromMs,
                    Minutes.firstFrom(transaction, fromMs - Minutes.MINUTE_MS + 1));
        }
        if (query.endTimestamp().isPresent()) {
            select.where("timestamp_ms <= ? AND event_sequence < ?", toMs, Minutes.firstFrom(transaction, toMs + 1));
        }
        return select;
    }

    private Select inInstruments(Select select, String column) {
        query.instrumentName().ifPresent(name -> select.where(column + " = ?", name));
        currency()
                .ifPresent(code -> having(
                        select, column, "? IN (i.settlement_currency, UPPER(i.product), UPPER(i.commodity))", code));
        query.kind()
                .filter(kind -> !kind.equals(ANY))
                .ifPresent(kind -> having(select, column, "i.kind = ?", kind.equals("combo") ? "future_combo" : kind));
        return select;
    }

    /** Clients ask for every currency and kind in turn; one that nothing was ever listed in must not scan the table. */
    private void having(Select select, String column, String condition, String value) {
        boolean isListed =
                transaction.number("SELECT 1 FROM instruments i WHERE " + condition + " LIMIT 1", value) == 1;
        select.where(isListed ? exists(column, condition) : "1 = 0", isListed ? new Object[] {value} : new Object[0]);
    }

    private static String exists(String column, String condition) {
        return "EXISTS (SELECT 1 FROM instruments i WHERE i.instrument_name = t." + column + " AND " + condition + ")";
    }

    private Optional<String> currency() {
        return query.currency().filter(code -> !code.equals(ANY)).map(code -> code.toUpperCase(Locale.ROOT));
    }

    private Object[] instrument(String name) {
        return transaction
                .first(
                        "SELECT " + Tables.INSTRUMENTS.names() + " FROM instruments WHERE instrument_name = ?",
                        Tables.INSTRUMENTS::read,
                        name)
                .orElseThrow(() -> RecordsApi.NOT_FOUND.because("there is no instrument " + name));
    }

    /** Nothing is missing of an account that was opened, or an instrument that was listed, after recording began. */
    private Optional<Long> completeFrom(Optional<Object[]> instrument) {
        long knownAfter = transaction.number("SELECT known_after FROM coverage");
        if (knownAfter == 0
                || instrument
                        .filter(cells -> (Long) Tables.INSTRUMENTS.cell(cells, SEQUENCE) > knownAfter)
                        .isPresent()
                || transaction.number("SELECT COUNT(*) FROM accounts WHERE account_id = ?", account) > 0) {
            return Optional.empty();
        }
        return Optional.of(transaction.number("SELECT known_from_ms FROM coverage"))
                .filter(knownMs -> fromMs < knownMs);
    }
}
