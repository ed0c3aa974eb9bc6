package org.calx.supervision.service;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.TradeAdjusted;
import org.calx.api.event.ExchangeEvent.TradeBusted;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Receipt;
import org.calx.supervision.history.Replay;

/** Customers' disputes of trades, deliveries and payments for metered hours. Each step has a deadline and is an entry of the audit log. */
final class Disputes {
    private static final Duration TIME_TO_OPEN = Duration.ofDays(30);

    enum State {
        OPENED(5),
        ANSWERED(10),
        MEDIATED(10),
        DECIDED(5),
        CLOSED(0);

        private final int daysToNext;

        State(int daysToNext) {
            this.daysToNext = daysToNext;
        }
    }

    enum Remedy {
        NONE,
        BUST,
        ADJUST,
        PAYMENT
    }

    record Dispute(
            @Field("Its number.") long disputeId,
            @Field("The account that complains.") int accountId,
            @Field("What is disputed.") AuditMethods.Subject kind,
            @Field("Its id.") long id,
            @Field("Where it stands.") State state,

            @Field(value = "When the next step is due.", unit = "ms")
            long dueMs,

            @Field("Whether that has passed.") boolean overdue,
            @Field("What was awarded.") Remedy remedy,
            @Field("Its steps.") List<Cases.Note> steps) {}

    record Complaint(
            @Field("What is disputed.") AuditMethods.Subject kind,
            @Field("Its id.") long id,

            @Field(value = "What is wrong.", min = 1, max = 4_000)
            String text) {}

    record Step(
            @Field("The dispute.") long disputeId,
            @Field("A later state.") State state,

            @Field(value = "The answer or the reasons.", min = 1, max = 4_000)
            String text,

            @Field("With a decision, what is awarded.") Optional<Remedy> remedy) {}

    record DisputeId(@Field("The dispute.") long disputeId) {}

    record DisputeNoted(long disputeId, int accountId, String author, String step, String text) {}

    private final Desk desk;

    Disputes(Desk desk) {
        ServiceMethods<Transaction> methods = desk.methods();
        this.desk = desk;
        Dispute example = new Dispute(
                1, 12, AuditMethods.Subject.TRADE, 7, State.OPENED, 1_798_000_000_000L, false, Remedy.NONE, List.of());
        methods.stored(
                ServiceMethods.command(
                                "open_dispute",
                                Access.TRADE,
                                "Disputes one of the account's trades, orders, deliveries, holds or transactions, within 30 days.")
                        .params(Complaint.class)
                        .returns(Dispute.class)
                        .errors(Cases.NOT_FOUND, Cases.WRONG_STATE)
                        .example(new Complaint(AuditMethods.Subject.TRADE, 7, "The price was far off."), example),
                this::open);
        methods.blocking(
                ServiceMethods.query(
                                "get_disputes",
                                Access.SIGNED_IN,
                                "Lists the caller's disputes, or for staff the latest 200, open ones first.")
                        .returnsList(Dispute.class)
                        .example(new NoParams(), List.of(example)),
                (caller, p) -> desk.read(t -> visible(
                        t,
                        caller,
                        "? IN (0, account) ORDER BY state = 'CLOSED', id DESC LIMIT 200",
                        caller.accountId())));
        methods.stored(
                ServiceMethods.command(
                                "advance_dispute", Access.COMPLIANCE, "Answers, mediates, decides or closes a dispute.")
                        .params(Step.class)
                        .returns(Dispute.class)
                        .errors(Cases.NOT_FOUND, Cases.WRONG_STATE)
                        .example(new Step(1, State.ANSWERED, "It was inside the band.", Optional.empty()), example),
                this::advance);
        methods.stored(
                ServiceMethods.query(
                                "get_dispute_evidence",
                                Access.SIGNED_IN,
                                "Returns proof files of a dispute's steps and subject.")
                        .params(DisputeId.class)
                        .returnsList(String.class)
                        .errors(Cases.NOT_FOUND)
                        .example(new DisputeId(1), List.of(Receipt.HEADER + "\n…")),
                this::evidence);
    }

    private Dispute open(Transaction transaction, Caller caller, Complaint complaint) {
        long lastNs = Replay.Step.of(
                        AuditMethods.entriesOf(transaction, complaint.kind, complaint.id, caller.accountId())
                                .getLast())
                .timeNs();
        long id = transaction.number(
                "SELECT id FROM dispute WHERE kind = ? AND subject = ? AND account = ?",
                complaint.kind.name(),
                complaint.id,
                caller.accountId());
        if (id == 0) {
            Duration period =
                    desk.runtime().gaps().outages().real().prolong(Instant.EPOCH.plusNanos(lastNs), TIME_TO_OPEN);
            if (desk.journal().nowNs() - lastNs > period.toNanos()) {
                throw Cases.WRONG_STATE.because("it is older than " + TIME_TO_OPEN.toDays() + " days");
            }
            id = transaction.nextId("dispute");
            transaction.update(
                    "INSERT INTO dispute VALUES (?, ?, ?, ?, 'OPENED', 0, 'NONE')",
                    id,
                    caller.accountId(),
                    complaint.kind.name(),
                    complaint.id);
            move(transaction, require(transaction, caller, id), State.OPENED, Remedy.NONE, "customer", complaint.text);
        }
        return require(transaction, caller, id);
    }

    /** Mediation is optional; no other state is. */
    private Dispute advance(Transaction transaction, Caller caller, Step step) {
        Dispute dispute = require(transaction, caller, step.disputeId);
        Remedy remedy = step.state == State.DECIDED ? step.remedy.orElse(Remedy.NONE) : dispute.remedy;
        if (step.state.ordinal() != dispute.state.ordinal() + 1
                && !(dispute.state == State.ANSWERED && step.state == State.DECIDED)) {
            throw Cases.WRONG_STATE.because("a dispute that is " + dispute.state + " cannot become " + step.state);
        } else if ((remedy == Remedy.BUST || remedy == Remedy.ADJUST) && dispute.kind != AuditMethods.Subject.TRADE) {
            throw ApiException.invalid("remedy", "only a trade can be busted or adjusted");
        }
        move(transaction, dispute, step.state, remedy, caller.name(), step.text);
        return require(transaction, caller, step.disputeId);
    }

    /** Operators correct the trade with their own two keys; that closes the disputes which awarded it. */
    void onEvent(Transaction transaction, ExchangeEvent event) {
        long tradeId =
                event instanceof TradeBusted e ? e.tradeId() : event instanceof TradeAdjusted e ? e.tradeId() : 0;
        if (tradeId != 0) {
            Remedy done = event instanceof TradeBusted ? Remedy.BUST : Remedy.ADJUST;
            query(
                            transaction,
                            "kind = 'TRADE' AND subject = ? AND state = 'DECIDED' AND remedy = ?",
                            tradeId,
                            done.name())
                    .forEach(dispute ->
                            move(transaction, dispute, State.CLOSED, done, "venue", "The trade was corrected."));
        }
    }

    private void move(
            Transaction transaction, Dispute dispute, State state, Remedy remedy, String author, String text) {
        transaction.update(
                "UPDATE dispute SET state = ?, remedy = ?, due_ns = ? WHERE id = ?",
                state.name(),
                remedy.name(),
                desk.journal().nowNs() + Duration.ofDays(state.daysToNext).toNanos(),
                dispute.disputeId);
        String step = (state + (state == State.DECIDED ? " " + remedy : "")).toLowerCase(Locale.ROOT);
        desk.journal().record(transaction, new DisputeNoted(dispute.disputeId, dispute.accountId, author, step, text));
    }

    private List<String> evidence(Transaction transaction, Caller caller, DisputeId params) {
        Dispute dispute = require(transaction, caller, params.disputeId);
        List<AuditLog.Logged> entries = Stream.concat(
                        AuditMethods.entriesOf(transaction, dispute.kind, dispute.id, dispute.accountId).stream()
                                .limit(200),
                        AuditLog.find(transaction, AuditLog.Key.DISPUTE, dispute.disputeId).stream())
                .toList();
        return desk.receipts(
                transaction,
                entries,
                fields -> caller.accountId() == 0 ? name -> true : AuditMethods.ownFields(fields, dispute.accountId));
    }

    private Dispute require(Transaction transaction, Caller caller, long id) {
        return visible(transaction, caller, "id = ?", id).stream()
                .findFirst()
                .orElseThrow(() -> Cases.NOT_FOUND.because("no dispute " + id));
    }

    private List<Dispute> visible(Transaction transaction, Caller caller, String condition, Object argument) {
        return query(transaction, condition, argument).stream()
                .filter(each -> each.accountId == caller.accountId() || desk.sees(transaction, caller, each.accountId))
                .toList();
    }

    private List<Dispute> query(Transaction transaction, String condition, Object... arguments) {
        return transaction.query(
                "SELECT * FROM dispute WHERE " + condition,
                row -> {
                    State state = State.valueOf(row.getString("state"));
                    return new Dispute(
                            row.getLong("id"),
                            row.getInt("account"),
                            AuditMethods.Subject.valueOf(row.getString("kind")),
                            row.getLong("subject"),
                            state,
                            row.getLong("due_ns") / 1_000_000,
                            state != State.CLOSED
                                    && row.getLong("due_ns") < desk.journal().nowNs(),
                            Remedy.valueOf(row.getString("remedy")),
                            Cases.notes(transaction, AuditLog.Key.DISPUTE, row.getLong("id")));
                },
                arguments);
    }
}
