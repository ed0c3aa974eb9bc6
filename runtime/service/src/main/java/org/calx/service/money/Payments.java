package org.calx.service.money;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.service.Problem;
import org.calx.service.ServiceRuntime;
import org.calx.service.account.ClosingObstacle;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.PaymentLinks;
import org.calx.service.money.Payment.State;
import org.calx.service.money.Payment.Step;
import org.calx.service.money.Payment.Subject;
import org.calx.service.recovery.CashCommand;
import org.calx.service.recovery.ClosedAccounts;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.EntryNote;
import org.calx.service.recovery.EntryNote.Run;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Moves cash at the exchange, exactly once. All of its state is in the store, so it survives any crash. A service passes it each result
 * of the outbox whose tag is a number, calls {@link #retry} regularly, and reports its {@link #problems}.
 * Each payment is stored with its purpose, and the runtime links it to the events that move its cash.
 *
 * @param clockS the service's time, in seconds since 1970
 * @param reference what the exchange's events and the customers' statements name
 */
public record Payments(ServiceRuntime runtime, Currency currency, LongSupplier clockS, Reference reference) {
    /** One of the service's own migrations. {@code retry_s} is above 0 from a rejection until what is owed has moved. */
    public static final String MIGRATION = """
        CREATE TABLE calx_payment (id BIGINT PRIMARY KEY, step TEXT NOT NULL, purpose TEXT NOT NULL, document BIGINT NOT NULL,
            units BIGINT NOT NULL, account INTEGER NOT NULL, to_account INTEGER NOT NULL, micros BIGINT NOT NULL,
            time_s BIGINT NOT NULL, state TEXT NOT NULL, reason TEXT, rejections INTEGER NOT NULL, retry_s BIGINT NOT NULL,
            unread BOOLEAN NOT NULL);
        CREATE INDEX calx_payment_state ON calx_payment (state);
        CREATE INDEX calx_payment_retry ON calx_payment (retry_s);
        CREATE INDEX calx_payment_unread ON calx_payment (unread);
        CREATE INDEX calx_payment_account ON calx_payment (account, id);
        CREATE INDEX calx_payment_payee ON calx_payment (to_account, id);
        """;

    /** How long a rejected payment waits at least before it is sent again. */
    public static final long RETRY_S = 30;

    /** Which number goes to the exchange with a payment. */
    public enum Reference {
        /** The id of its {@link Subject}. */
        SUBJECT,
        /** Its own id. */
        PAYMENT
    }

    /**
     * A hold, claim or payment that is yet to be stored and sent. Internal: not a supported API.
     *
     * @param payingDeal the kind and number of the deal whose held cash it takes; null for none
     */
    public record Order(
            Step step,
            Subject subject,
            int accountId,
            int toAccountId,
            Money amount,
            PaymentPurpose purpose,
            String payingDeal) {}

    /** The same payments in another currency. The store keeps none, so a service with several passes each payment's to {@link #retry}. */
    public Payments in(Currency other) {
        return new Payments(runtime, other, clockS, reference);
    }

    /** Holds an account's cash, which needs its allowance. A hold of nothing is accepted. */
    public void hold(Transaction sql, Subject subject, int accountId, Money amount) {
        hold(sql, subject, accountId, amount, purposeOf(subject));
    }

    /** The same with what the customer and the records show for it. */
    public void hold(Transaction sql, Subject subject, int accountId, Money amount, PaymentPurpose purpose) {
        start(sql, new Order(Step.HOLD, subject, accountId, 0, amount, purpose, null));
    }

    /** Holds cash that one account owes to another, as soon as it has it. The service pays it on when the answer is {@code DONE}. */
    public void claim(Transaction sql, Subject subject, int accountId, int toAccountId, Money amount) {
        claim(sql, subject, accountId, toAccountId, amount, purposeOf(subject));
    }

    /** The same with what the customer and the records show for it. */
    public void claim(
            Transaction sql, Subject subject, int accountId, int toAccountId, Money amount, PaymentPurpose purpose) {
        start(sql, new Order(Step.CLAIM, subject, accountId, toAccountId, amount, purpose, null));
    }

    /** Pays held cash. A payment of nothing is left out, and gets no answer. */
    public void pay(Transaction sql, Subject subject, int accountId, int toAccountId, Money amount) {
        pay(sql, subject, accountId, toAccountId, amount, purposeOf(subject));
    }

    /** The same with what the customers and the records show for it. */
    public void pay(
            Transaction sql, Subject subject, int accountId, int toAccountId, Money amount, PaymentPurpose purpose) {
        if (amount.micros() != 0) {
            start(sql, new Order(Step.PAY, subject, accountId, toAccountId, amount, purpose, null));
        }
    }

    /** Returns held cash to its account. */
    public void release(Transaction sql, Subject subject, int accountId, Money amount) {
        pay(sql, subject, accountId, accountId, amount);
    }

    /** Where the service gives no purpose, the subject's word names both the purpose and the kind of entity. */
    private static PaymentPurpose purposeOf(Subject subject) {
        String word = subject.purpose().toLowerCase(Locale.ROOT);
        return PaymentPurpose.of(word, word, subject.id());
    }

    /** Without a journal, only a payment whose reference hides its deal needs a note. */
    private void start(Transaction sql, Order order) {
        Optional<String> deal = PaymentLinks.dealOf(order.purpose).filter(_ -> reference == Reference.PAYMENT);
        start(sql, deal.map(named -> new EntryNote(named, "payment", 0, 0)), List.of(order));
    }

    /** Stores the payments of one entry, and sends them after the note that names them. Internal: not a supported API. */
    public void start(Transaction sql, Optional<EntryNote> note, List<Order> orders) {
        List<Payment> stored = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        long nowS = clockS.getAsLong();
        for (Order order : orders) {
            Subject subject = order.subject;
            if (order.amount.micros() < 0) {
                throw new IllegalArgumentException(
                        "a payment cannot be negative, as " + order.amount + " for " + subject + " is");
            }
            long id = sql.nextId("calx_payment");
            stored.add(new Payment(
                    id,
                    order.step,
                    subject,
                    order.accountId,
                    order.toAccountId,
                    order.amount,
                    nowS,
                    State.SENT,
                    null,
                    0));
            adopt(sql, stored.getLast());
            PaymentLinks.add(sql, id, order.purpose, order.payingDeal);
            PaymentLinks.dealOf(order.purpose)
                    .or(() -> Optional.of(DealHooks.UNNUMBERED)
                            .filter(_ -> reference == Reference.SUBJECT && subject.id() == 0))
                    .ifPresent(deal -> runs.add(
                            reference == Reference.PAYMENT
                                    ? Run.ofPayment(id, deal, subject.units(), subject.purpose())
                                    : Run.ofDeal(subject.id(), order.accountId, deal)));
        }
        if (note.isPresent() && orders.stream().anyMatch(order -> order.amount.micros() > 0)) {
            runtime.recovery().noteEntry(sql, note.get(), runs);
        }
        stored.forEach(payment -> send(sql, payment));
    }

    /** Takes over a payment that an older release has sent, with its id as the tag. If it was rejected, it is due at once. */
    public void adopt(Transaction sql, Payment payment) {
        sql.update(
                "INSERT INTO calx_payment VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, FALSE)",
                payment.id(),
                payment.step().name(),
                payment.subject().purpose(),
                payment.subject().id(),
                payment.subject().units(),
                payment.accountId(),
                payment.toAccountId(),
                payment.amount().micros(),
                payment.timeS(),
                payment.state().name(),
                payment.reason(),
                payment.rejections(),
                payment.state() == State.REJECTED ? clockS.getAsLong() : 0L);
    }

    private void send(Transaction sql, Payment payment) {
        long micros = payment.amount().micros();
        long named = reference == Reference.SUBJECT ? payment.subject().id() : payment.id();
        runtime.enqueue(sql, Long.toString(payment.id()), commands -> {
            if (micros == 0) {
                // The exchange would reject a hold of nothing, and the service still waits for an answer.
                commands.heartbeat();
            } else if (payment.step() != Step.PAY) {
                commands.holdFunds(payment.accountId(), micros, currency, named);
            } else if (payment.toAccountId() == payment.accountId()) {
                commands.releaseFunds(payment.accountId(), micros, currency, named);
            } else {
                commands.payFunds(payment.accountId(), payment.toAccountId(), micros, currency, named);
            }
        });
    }

    /** Stores the exchange's answer, for the service to act on in this transaction. @param id the result's tag */
    public Payment answer(Transaction sql, long id, RejectReason reason) {
        store(sql, id, reason, false);
        return select(sql, "id = ?", id).getFirst();
    }

    /** Stores the answer for {@link #takeAnswers}. Results also arrive before a new process has loaded its state into memory. */
    public void answerLater(Transaction sql, long id, RejectReason reason) {
        store(sql, id, reason, true);
    }

    private void store(Transaction sql, long id, RejectReason reason, boolean unread) {
        if (reason == RejectReason.NONE) {
            sql.update(
                    "UPDATE calx_payment SET state = 'DONE', reason = NULL, retry_s = 0, unread = ? WHERE id = ?",
                    unread,
                    id);
        } else {
            sql.update(
                    "UPDATE calx_payment SET state = 'REJECTED', reason = ?, rejections = rejections + 1, unread = ?,"
                            + " retry_s = CASE WHEN step = 'HOLD' THEN 0 ELSE ? END WHERE id = ?",
                    reason.name(),
                    unread,
                    clockS.getAsLong() + RETRY_S,
                    id);
        }
    }

    /** The answers of {@link #answerLater}, each once, oldest payment first. */
    public List<Payment> takeAnswers(Transaction sql) {
        List<Payment> answered = select(sql, "unread = ? ORDER BY id", true);
        sql.update("UPDATE calx_payment SET unread = FALSE WHERE unread = ?", true);
        return answered;
    }

    /** Sends again what is owed and was rejected {@value #RETRY_S} seconds ago. @return how many */
    public int retry(Transaction sql) {
        return retry(sql, _ -> currency);
    }

    /** The same for payments in several currencies. */
    public int retry(Transaction sql, Function<Payment, Currency> currencies) {
        List<Payment> due =
                select(sql, "retry_s > 0 AND retry_s <= ? AND NOT unread ORDER BY retry_s, id", clockS.getAsLong())
                        .stream()
                        .filter(payment -> payment.state() == State.REJECTED)
                        .toList();
        for (Payment payment : due) {
            sql.update("UPDATE calx_payment SET state = 'SENT' WHERE id = ?", payment.id());
            Payments own = in(currencies.apply(payment));
            own.reportClosedAccount(sql, payment);
            own.send(sql, payment);
        }
        return due.size();
    }

    private void reportClosedAccount(Transaction sql, Payment payment) {
        boolean isPayerClosed = isClosed(payment.accountId());
        if (isPayerClosed || payment.step() == Step.PAY && isClosed(payment.toAccountId())) {
            CashCommand cash = new CashCommand(
                    payment.accountId(),
                    payment.toAccountId(),
                    currency,
                    payment.amount().micros(),
                    0);
            String purpose = payment.subject().purpose().toLowerCase(Locale.ROOT) + " "
                    + payment.subject().id();
            new ClosedAccounts(sql).report(Long.toString(payment.id()), purpose, cash, isPayerClosed);
        }
    }

    private boolean isClosed(int accountId) {
        return accountId > 0
                && runtime.hasAccounts()
                && runtime.venue().accounts().isClosed(accountId);
    }

    /** What is owed and has been rejected, also while it is being sent again. */
    public List<Payment> stuck(Transaction sql) {
        return select(sql, "retry_s > 0 ORDER BY retry_s, id");
    }

    /** Whether a claim for a subject's number may still lead to a payment. Internal: not a supported API. */
    public boolean isCollecting(Transaction sql, long subjectId) {
        return Stream.of(stuck(sql), select(sql, "state = 'SENT'"), select(sql, "unread = ?", true))
                .flatMap(List::stream)
                .anyMatch(each -> each.subject().id() == subjectId && each.step() == Payment.Step.CLAIM);
    }

    /** Stops repeating a rejected claim, unless an answer is still to come or to be taken. Returns whether it has stopped. */
    public boolean withdrawClaim(Transaction sql, long id) {
        return sql.update(
                        "UPDATE calx_payment SET retry_s = 0 WHERE id = ? AND step = 'CLAIM' AND state = 'REJECTED' AND NOT unread",
                        id)
                > 0;
    }

    /** One for each {@link #stuck} payment. */
    public List<Problem> problems(Transaction sql) {
        return problems(sql, _ -> currency);
    }

    /** The same for payments in several currencies. */
    public List<Problem> problems(Transaction sql, Function<Payment, Currency> currencies) {
        return stuck(sql).stream()
                .map(payment -> new Problem(
                        Problem.Kind.STUCK_PAYMENT,
                        "payment %d of %s %s from account %d to account %d is rejected: %s"
                                .formatted(
                                        payment.id(),
                                        payment.amount(),
                                        currencies.apply(payment),
                                        payment.accountId(),
                                        payment.toAccountId(),
                                        payment.rejection().orElse(""))))
                .toList();
    }

    /** Whether a payment from or to the account is unanswered, or one to it is stuck. */
    public boolean isMoving(Transaction sql, int accountId) {
        return awaitsAnswer(sql, accountId)
                || sql.number("SELECT COUNT(*) FROM calx_payment WHERE retry_s > 0 AND to_account + 0 = ?", accountId)
                        > 0;
    }

    /** Whether a payment from or to the account is unanswered. */
    public boolean awaitsAnswer(Transaction sql, int accountId) {
        // The additions keep the planner off the accounts' indexes, which hold their whole history.
        return sql.number(
                        "SELECT COUNT(*) FROM calx_payment WHERE state = 'SENT' AND ? IN (account + 0, to_account + 0)",
                        accountId)
                > 0;
    }

    /** What keeps an account from closing: cash that is held of it, and payments that have yet to move. */
    public List<String> obligations(Transaction sql, int accountId) {
        return ClosingObstacle.texts(closingObstacles(sql, accountId));
    }

    /** Returns an account's {@link #obligations} with their codes. Internal: not a supported API. */
    public List<ClosingObstacle> closingObstacles(Transaction sql, int accountId) {
        return PaymentObstacles.of(sql, accountId, currency, isMoving(sql, accountId));
    }

    /** Whether a customer may name this payee: it exists and is active. The service's view must have the accounts. */
    public boolean mayReceive(int accountId) {
        return runtime.venue()
                .accounts()
                .find(accountId)
                .filter(account -> account.status() == AccountStatus.ACTIVE)
                .isPresent();
    }

    /** The payments from and to an account below an id, newest first. */
    public List<Payment> of(Transaction sql, int accountId, long belowId, int count) {
        return select(
                sql,
                "(account = ? OR to_account = ?) AND id < ? ORDER BY id DESC LIMIT ?",
                accountId,
                accountId,
                belowId,
                count);
    }

    /** The same without those whose subject's purpose starts with a word. */
    public List<Payment> except(Transaction sql, String word, int accountId, long belowId, int count) {
        return select(
                sql,
                "(account = ? OR to_account = ?) AND id < ? AND purpose NOT LIKE ? ORDER BY id DESC LIMIT ?",
                accountId,
                accountId,
                belowId,
                word + "%",
                count);
    }

    private static List<Payment> select(Transaction sql, String condition, Object... arguments) {
        return sql.query(
                "SELECT * FROM calx_payment WHERE " + condition,
                row -> new Payment(
                        row.getLong("id"),
                        Step.valueOf(row.getString("step")),
                        new Subject(row.getString("purpose"), row.getLong("document"), row.getLong("units")),
                        row.getInt("account"),
                        row.getInt("to_account"),
                        new Money(row.getLong("micros")),
                        row.getLong("time_s"),
                        State.valueOf(row.getString("state")),
                        row.getString("reason"),
                        row.getInt("rejections")),
                arguments);
    }
}
