package org.calx.service.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.api.internal.env.Environment;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.service.method.ServiceApi;
import org.calx.service.recovery.RecoveryApi.DecideItem;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.recovery.RecoveryApi.ItemState;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/**
 * A service's way back after a loss of data. The service {@link #note notes} in the log what must outlive its store, reports each
 * {@link Difference} from a witness to its {@link OpenItems}, and gives each kind a {@link Remedy}. Lost payments need only
 * {@link DealHooks}. A service declares all this when it is created, and uses the rest on its own thread.
 */
public final class Recovery {
    /** One of the runtime's migrations. */
    public static final String MIGRATION = OpenItems.MIGRATION + LostNote.MIGRATION + DealBalances.MIGRATION;

    /** The kind of the items with lost payments. */
    public static final String PAYMENTS = "payments";

    /** The kind of the items with delivered hours that no deal bills. */
    public static final String USAGE = "usage";

    /** The kind of the items with a lost exchange for physical. */
    public static final String EXCHANGE = "exchange";

    /** The kind of the items with a deal whose records disagree. */
    public static final String AUDIT = "audit";

    /** The kind of note that books all payments which the log has and the store lacks. */
    private static final String BOOK_PAYMENTS = "book_payments";

    /** Begins the tags of the runtime's own commands, whose results no service sees. */
    public static final String TAG = "calx ";

    /** With a note's text, the tag of its command. */
    public static final String NOTE_TAG = TAG + "note ";

    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(1);

    private final RecoveryHost host;
    private final Map<String, Remedy> remedies = new HashMap<>();
    private final Map<String, BiConsumer<Transaction, LostNote>> noteHandlers = new HashMap<>();
    private final List<Consumer<Transaction>> comparisons = new ArrayList<>();
    private Consumer<Consumer<Transaction>> transactions;
    private DealHooks hooks = new StoredDeals(Currency.USD);
    private final List<Auditor> auditors = new ArrayList<>();
    private boolean isDeclared;
    private boolean hasRead;
    private boolean isPrompted;
    private long roundNs;

    /** False while no payment is in doubt, so that a healthy service pays nothing for all this. */
    private boolean isNeeded = true;

    /** For a service that says no more: a deal is open while its stored payments hold cash. */
    public record StoredDeals(Currency only) implements DealHooks {
        @Override
        public Currency currency(String purpose, long units) {
            return only;
        }

        @Override
        public boolean isOpen(Transaction sql, String key) {
            return sql.hasTable("calx_payment")
                    && sql.number(
                                    "SELECT SUM(CASE WHEN step = 'PAY' THEN -micros ELSE micros END) FROM calx_payment WHERE document = ? AND state = 'DONE'",
                                    DealHooks.number(key))
                            > 0;
        }
    }

    /** For the runtime. */
    public Recovery(RecoveryHost host) {
        this.host = host;
        transactions = host::transact;
        noteHandlers.put(TailNotes.UNKNOWN, TailNotes::reportUnknown);
        noteHandlers.put(
                Successors.NOTE, (sql, note) -> new Successors(host, hooks, sql).replace(note.id(1), note.id(2)));
        // The payment's next attempt carries out the decision.
        ClosedAccounts.KINDS.forEach(kind -> remedies.put(kind, (_, _, _) -> Optional.empty()));
    }

    private void bookLogged(Transaction sql) {
        new OpenItems(sql)
                .open(PAYMENTS).stream()
                        .filter(item -> item.state == ItemState.OPEN && item.difference.book() != null)
                        .filter(item -> item.moves.stream().allMatch(move -> move.witness() == LostMove.Witness.LOG))
                        .forEach(item -> new ItemDesk(this)
                                .decide(
                                        sql,
                                        "--rewind-store",
                                        new DecideItem(
                                                item.id, ItemDecision.BOOK, Optional.empty(), Optional.empty())));
    }

    /** Offers the methods for open items through gateways too, for the console. */
    public void offer(ServiceApi api) {
        isDeclared = true;
        new ItemDesk(this).declare(api, true);
    }

    /** For the runtime: gives {@code calx recover} those methods in any case. */
    public void declare(ServiceApi api) {
        if (!isDeclared) {
            new ItemDesk(this).declare(api, false);
        }
    }

    /** For a service that wraps the runtime's transactions: runs its callbacks in these. */
    public void useTransactions(Consumer<Consumer<Transaction>> own) {
        transactions = own;
    }

    /** Says what the service's payments belong to. */
    public void useDeals(DealHooks own) {
        hooks = own;
    }

    /** What it has said. */
    public DealHooks deals() {
        return hooks;
    }

    /** Lets operators settle a deal by a transfer. The service's view must have the accounts. */
    public void offerTransfers(ServiceApi api) {
        new CorrectingTransfers(this, host, api.name()).declare(api);
    }

    /** Adds one who audits the service while it works. */
    public void useAuditor(Auditor own) {
        auditors.add(own);
    }

    /**
     * Audits the whole service at once, for tests and simulators. An account with a command in flight is not compared with the exchange.
     *
     * @return one sentence for each difference; none for a service without journals
     */
    public List<String> auditAll() {
        return auditors.stream().flatMap(own -> own.checkAll().stream()).toList();
    }

    /** Takes note that an item has begun or ceased to freeze a deal. */
    public void onFreezeChanged(Transaction sql) {
        isNeeded = true;
        host.releaseWaiting(sql);
    }

    /** Returns whether the exchange may have changed an account's hold by a command whose result is not stored yet. */
    public boolean awaitsResult(Transaction sql, int accountId) {
        return host.inFlight(sql).stream().anyMatch(cash -> cash.accountId() == accountId);
    }

    /** Has the exchange return what it holds too much of a booked item's account, or hold what it lacks. A new item shows the progress. */
    public void alignHold(Transaction sql, OpenItem booked, Map<Currency, Long> surplusMicros) {
        new Corrections(host, hooks, sql).alignHold(booked, surplusMicros);
    }

    /** Puts the account that an operator has named in the place of one that a restore has lost, in all of the service's deals. */
    public void nameSuccessor(Transaction sql, int lostId, int successorId) {
        new Successors(host, hooks, sql).name(lostId, successorId);
    }

    /** Sets the remedy of a kind. Without one, a decision only closes the item. */
    public void onDecision(String kind, Remedy remedy) {
        remedies.put(kind, remedy);
    }

    /** Sets who takes the notes of a kind that the store has lost, before any call or timed work. It must not throw. */
    public void onLostNote(String kind, BiConsumer<Transaction, LostNote> handler) {
        noteHandlers.put(kind, handler);
    }

    /** Adds a comparison, which runs whenever items are listed. */
    public void compareBy(Consumer<Transaction> comparison) {
        comparisons.add(comparison);
    }

    /**
     * Logs a fact if this transaction commits. It does nothing before protocol 14.
     *
     * @param words at most 254 bytes in all, and no personal data
     */
    public void note(Transaction sql, String kind, Object... words) {
        note(host, sql, kind, words);
    }

    static void note(RecoveryHost host, Transaction sql, String kind, Object... words) {
        if (host.hasNotes()) {
            String text = LostNote.of(0, kind, words).text();
            host.enqueue(sql, NOTE_TAG + text, commands -> commands.logNote(text));
        }
    }

    /** Logs to which entry the following payments belong. */
    public void noteEntry(Transaction sql, EntryNote entry, List<EntryNote.Run> runs) {
        entry.texts(runs).forEach(text -> note(sql, EntryNote.KIND, text));
    }

    /** For the runtime: the log has lost a stored payment, and with it the note that named its deal. */
    public void onUnlogged(Transaction sql, long paymentId, CashCommand cash) {
        host.dealOf(sql, paymentId).filter(_ -> hooks.sharesReferences()).ifPresent(deal -> new EntryNote(
                        deal, "unlogged", 0, 0)
                .texts(List.of(EntryNote.Run.ofDeal(cash.reference(), cash.accountId(), deal)))
                .forEach(text -> LostNote.of(0, EntryNote.KIND, text).store(sql, LostNote.ANY_SERVICE)));
        LostMove.note(0, LostMove.Witness.STORE, cash, CashEvents.Place.NONE).store(sql, LostNote.ANY_SERVICE);
    }

    /** Has the service book the payments that the log has and its store lacks, as far as it has found them. For another process. */
    public static void bookPayments(Transaction sql) {
        if (!new OpenItems(sql).open(PAYMENTS).isEmpty() || sql.number("SELECT COUNT(*) FROM calx_lost_note") > 0) {
            LostNote.of(0, BOOK_PAYMENTS).store(sql, LostNote.ANY_SERVICE);
        }
    }

    /** How much more free cash the ledger shows of an account than the store knows, by a deal's lost payments that are yet to be repeated. */
    public long unrepeatedMicros(Transaction sql, String key, int accountId) {
        if (!isNeeded) {
            return 0;
        }
        return new DealBalances(sql, key)
                .all().stream()
                        .mapToLong(row -> row.toAccountId() == accountId
                                ? row.micros()
                                : row.accountId() == accountId ? -row.micros() : 0)
                        .sum();
    }

    /** The usual last note of an item. */
    public static String outcomeOf(DecideItem decision) {
        return switch (decision.decision()) {
            case BOOK -> "booked";
            case REVERSE -> "reversed";
            case DISMISS -> "dismissed";
        };
    }

    /** Why a customer cannot change a frozen deal. */
    public static String frozenText(String deal) {
        return deal + " is frozen until the operator has settled it, because its records disagree";
    }

    /** For the runtime: rejects a call that would change a frozen deal. */
    public void requireUnfrozen(String method, JsonNode params) {
        for (String key : isNeeded ? hooks.changedBy(method, params) : List.<String>of()) {
            transact(sql -> new OpenItems(sql).find(AUDIT, key).or(() -> new OpenItems(sql).find(PAYMENTS, key)))
                    .filter(OpenItem::freezes)
                    .ifPresent(item -> {
                        throw hooks.frozenError().because(frozenText(item.difference.deal()));
                    });
        }
    }

    /** For the runtime: the store may have changed. No command is sent until {@link #doWork} has read it. */
    public void onTakeover() {
        hasRead = false;
        isNeeded = true;
    }

    /** For the runtime: whether commands may be sent. */
    public boolean hasRead() {
        return hasRead;
    }

    /** For the runtime: whether commands must pass the {@link #gate}. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** For the runtime: takes lost notes, carries out decisions and audits. Returns the work done, which excludes the audit. */
    public int doWork(long nowNs) {
        int work = advanceItems(nowNs);
        auditors.forEach(own -> own.checkSlice(nowNs - Environment.skippedNs()));
        return work;
    }

    private int advanceItems(long nowNs) {
        boolean isDue = isNeeded && host.isDrained() && (isPrompted || nowNs - roundNs >= ROUND_NS);
        if (hasRead && !isDue) {
            return 0;
        }
        roundNs = nowNs;
        isNeeded = transact(sql -> {
            List<LostNote> notes = LostNote.take(sql, host.senderId());
            notes.forEach(note ->
                    noteHandlers.getOrDefault(note.word(0), (_, _) -> {}).accept(sql, note));
            new PaymentItems(host, hooks).report(sql, notes);
            if (notes.stream().anyMatch(note -> BOOK_PAYMENTS.equals(note.text()))) {
                bookLogged(sql);
            }
            // The exchange's answers arrive before they are stored.
            isPrompted = sql.number("SELECT COUNT(*) FROM calx_outbox WHERE sequence IS NULL OR sequence >= 0") > 0;
            if (!isPrompted) {
                new Corrections(host, hooks, sql).advance();
            }
            return sql.number("SELECT COUNT(*) FROM calx_deal_balance")
                            + OpenItems.TABLE.count(
                                    sql,
                                    "is_open = ? AND kind IN (?, ?, ?, ?, ?)",
                                    true,
                                    AUDIT,
                                    PAYMENTS,
                                    EXCHANGE,
                                    ClosedAccounts.PAYER,
                                    ClosedAccounts.PAYEE)
                    > 0;
        });
        hasRead = true;
        isPrompted |= !host.isDrained();
        return host.isDrained() ? 0 : 1;
    }

    /** For the runtime: returns what holds back and reduces the next batch of commands. */
    public PaymentGate gate(Transaction sql) {
        return new PaymentGate(host, hooks, sql);
    }

    /** For the runtime: takes the result of each command in the outbox. */
    public void onResult(Transaction sql, String tag, RejectReason reason, CashEvents.Place events) {
        if (tag.startsWith(Corrections.TAG)) {
            new Corrections(host, hooks, sql).onResult(tag, reason, events);
        } else if (isNeeded) {
            DealBalances.onResult(sql, tag, reason == RejectReason.NONE);
            if (reason == RejectReason.NONE) {
                new ClosedAccounts(sql).onAccepted(tag);
            } else if (reason == RejectReason.HOLD_EXCEEDED) {
                LostNote.of(0, PaymentItems.SHORT_HOLD).store(sql, LostNote.ANY_SERVICE);
            }
        }
    }

    /** For the runtime: what {@code calx status} says of the open items. */
    public Optional<String> problem() {
        return new ItemDesk(this).problem();
    }

    /** For the runtime: the open items that keep an account from closing. */
    public List<String> obligations(int accountId) {
        return transact(sql -> OpenItems.TABLE.select(sql, "is_open = ? ORDER BY id", true)).stream()
                .filter(item -> item.difference.accounts().contains(accountId))
                .map(item -> "an open item on " + item.difference.deal())
                .toList();
    }

    /** Runs work in one of the service's own transactions. */
    public <T> T transact(Function<Transaction, T> work) {
        List<T> result = new ArrayList<>();
        transactions.accept(sql -> result.add(work.apply(sql)));
        return result.getFirst();
    }

    void compare(Transaction sql) {
        comparisons.forEach(comparison -> comparison.accept(sql));
    }

    Remedy remedy(OpenItem item) {
        return PAYMENTS.equals(item.difference.kind())
                ? new PaymentItems(host, hooks)
                : remedies.getOrDefault(item.difference.kind(), (_, _, decision) -> Optional.of(outcomeOf(decision)));
    }

    void prompt() {
        isNeeded = true;
        isPrompted = true;
    }
}
