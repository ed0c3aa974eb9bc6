package org.calx.supervision.service;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.model.AccountStatus;
import org.calx.service.method.ApiError;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.market.Facts;
import org.calx.supervision.surveillance.Alert;

/** Alerts and their cases. A control group has one undecided case at a time; notes and decisions live in the audit log. */
final class Cases {
    static final ApiError NOT_FOUND =
            ServiceErrors.NOT_FOUND.releasedAs(34_000, "There is no such thing, or the caller may not see it.");
    static final ApiError WRONG_STATE = ServiceErrors.WRONG_STATE.releasedAs(34_001, "Its state does not allow this.");
    static final ApiError SECOND_PERSON = new ApiError(34_002, "second_person_needed", "The proposer cannot approve.");

    enum State {
        OPEN,
        PROPOSED,
        DECIDED
    }

    enum Action {
        DISMISS(AccountStatus.ACTIVE),
        WARN(AccountStatus.ACTIVE),
        RESTRICT(AccountStatus.RESTRICTED),
        SUSPEND(AccountStatus.FROZEN),
        /** Leaves holds as they are, and is not shown to the customer. */
        REFER(null);

        private final AccountStatus status;

        Action(AccountStatus status) {
            this.status = status;
        }
    }

    record Case(
            @Field("Its number.") long caseId,
            @Field("The control group's leading account.") int groupId,
            @Field("Where it stands.") State state,

            @Field(value = "When it was opened.", unit = "ms")
            long openedMs,

            @Field("The rules that alerted.") List<String> rules,
            @Field("What awaits approval.") Optional<Action> proposal,
            @Field("Who proposed last.") Optional<String> proposer,
            @Field("What is in force.") Optional<Action> action,
            @Field("Who approved that.") Optional<String> approver) {}

    record Raised(
            @Field("The rule.") String rule,
            @Field(value = "When.", unit = "ms") long timeMs,
            @Field("The instrument; may be empty.") String instrumentName,
            @Field("What was seen.") String summary,

            @Field("The latest orders that made the pattern.")
            List<Long> orderIds) {}

    record Note(
            @Field(value = "When.", unit = "ms") long timeMs,
            @Field("Who.") String author,
            @Field("What they did.") String step,
            @Field("What they wrote; empty once erased.") String text) {}

    record AlertRaised(long caseId, int accountId, String rule, String symbol, String orders, String text) {}

    record CaseNoted(long caseId, int accountId, String author, String step, String text) {}

    private final Journal journal;
    private final Enforcement enforcement;

    Cases(Journal journal, Enforcement enforcement) {
        this.journal = journal;
        this.enforcement = enforcement;
    }

    /** An alert about the market as a whole has group 0 and no case. */
    void raise(Transaction transaction, Alert alert) {
        raise(transaction, alert.groupId(), alert, AccountStatus.ACTIVE);
    }

    /** An alert about an account, which gets this status at once and until the case is decided. @return the case */
    long raise(Transaction transaction, int accountId, String rule, String summary, AccountStatus hold) {
        return raise(
                transaction,
                accountId,
                new Alert(rule, 0, journal.nowNs(), groupOf(transaction, accountId), "", summary, List.of()),
                hold);
    }

    private long raise(Transaction transaction, int accountId, Alert alert, AccountStatus hold) {
        long id = transaction.number(
                "SELECT MAX(id) FROM investigation WHERE subject = ? AND action IS NULL", alert.groupId());
        if (id == 0 && alert.groupId() != 0) {
            id = transaction.nextId("investigation");
            transaction.update(
                    "INSERT INTO investigation (id, subject, state, opened_ns) VALUES (?, ?, 'OPEN', ?)",
                    id,
                    alert.groupId(),
                    alert.timeNs());
        }
        String orders = alert.orderIds().stream().map(String::valueOf).collect(Collectors.joining(" "));
        long leaf = journal.record(
                transaction, new AlertRaised(id, accountId, alert.rule(), alert.symbol(), orders, alert.summary()));
        transaction.update(
                "INSERT INTO alert VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                leaf,
                id,
                accountId,
                alert.rule(),
                alert.timeNs(),
                alert.symbol(),
                PersonalColumns.ALERT.seal(transaction, alert.summary(), leaf),
                orders);
        if (hold != AccountStatus.ACTIVE || "sanctions".equals(alert.rule())) {
            // A proposal made without this alert must not release its hold, or clear a hit that no officer has seen.
            transaction.update("UPDATE investigation SET state = 'OPEN', proposal = NULL WHERE id = ?", id);
            enforcement.tighten(transaction, accountId, "case " + id, hold);
        }
        return id;
    }

    void note(Transaction transaction, Case subject, Caller author, String step, String text) {
        journal.record(transaction, new CaseNoted(subject.caseId, subject.groupId, author.name(), step, text));
    }

    /** A decided case can get another proposal, such as to lift a suspension. */
    void propose(Transaction transaction, Case subject, Caller officer, Action action, String reason) {
        transaction.update(
                "UPDATE investigation SET state = 'PROPOSED', proposal = ?, proposer = ? WHERE id = ?",
                action.name(),
                officer.name(),
                subject.caseId);
        note(transaction, subject, officer, "proposed " + action.name().toLowerCase(Locale.ROOT), reason);
    }

    void approve(Transaction transaction, Case subject, Caller officer, Action action) {
        if (!subject.proposal.equals(Optional.of(action))) {
            throw WRONG_STATE.because("case " + subject.caseId + " has no such proposal");
        } else if (subject.proposer.orElseThrow().equals(officer.name())) {
            throw SECOND_PERSON.because("another compliance officer must approve what you proposed");
        }
        transaction.update(
                "UPDATE investigation SET state = 'DECIDED', proposal = NULL, action = ?, approver = ? WHERE id = ?",
                action.name(),
                officer.name(),
                subject.caseId);
        note(transaction, subject, officer, "approved " + action.name().toLowerCase(Locale.ROOT), "");
        if (action.status != null) {
            List<Integer> accounts = accountsOf(transaction, groupOf(transaction, subject.groupId));
            enforcement.release(transaction, "case " + subject.caseId, accounts);
            accounts.forEach(
                    account -> enforcement.demand(transaction, account, "case " + subject.caseId, action.status));
        }
    }

    /** Moves an account, and those that it leads, into a group. An account that joins gets what the group's cases demand. */
    void pool(Transaction transaction, int accountId, int withAccountId) {
        int leader = accountId == withAccountId ? accountId : groupOf(transaction, withAccountId);
        for (int account : leader == accountId ? List.of(accountId) : accountsOf(transaction, accountId)) {
            transaction.update(
                    "INSERT INTO control_group VALUES (?, ?) ON CONFLICT (account) DO UPDATE SET leader = excluded.leader",
                    account,
                    leader);
            journal.record(transaction, new Facts.GroupSet(account, leader));
            query(transaction, "subject = ? AND action IN ('RESTRICT', 'SUSPEND')", leader)
                    .forEach(each -> enforcement.tighten(
                            transaction, account, "case " + each.caseId, each.action.orElseThrow().status));
        }
    }

    static int groupOf(Transaction transaction, int accountId) {
        return transaction
                .first("SELECT leader FROM control_group WHERE account = ?", row -> row.getInt(1), accountId)
                .orElse(accountId);
    }

    static List<Integer> accountsOf(Transaction transaction, int groupId) {
        return Stream.concat(
                        Stream.of(groupId),
                        transaction
                                .query(
                                        "SELECT account FROM control_group WHERE leader = ? AND account <> leader ORDER BY account",
                                        row -> row.getInt(1),
                                        groupId)
                                .stream())
                .toList();
    }

    static List<Case> query(Transaction transaction, String condition, Object... arguments) {
        return transaction.query(
                "SELECT * FROM investigation WHERE " + condition,
                row -> new Case(
                        row.getLong("id"),
                        row.getInt("subject"),
                        State.valueOf(row.getString("state")),
                        row.getLong("opened_ns") / 1_000_000,
                        transaction.query(
                                "SELECT DISTINCT rule FROM alert WHERE investigation = ? ORDER BY rule",
                                rule -> rule.getString(1),
                                row.getLong("id")),
                        Optional.ofNullable(row.getString("proposal")).map(Action::valueOf),
                        Optional.ofNullable(row.getString("proposer")),
                        Optional.ofNullable(row.getString("action")).map(Action::valueOf),
                        Optional.ofNullable(row.getString("approver"))),
                arguments);
    }

    /** The latest 200, newest first. */
    static List<Raised> alerts(Transaction transaction, long caseId) {
        return transaction.query(
                "SELECT * FROM alert WHERE investigation = ? ORDER BY leaf DESC LIMIT 200",
                row -> new Raised(
                        row.getString("rule"),
                        row.getLong("time_ns") / 1_000_000,
                        row.getString("symbol"),
                        PersonalColumns.ALERT.open(transaction, row.getString("summary"), row.getLong("leaf")),
                        Stream.of(row.getString("orders").split(" "))
                                .filter(id -> !id.isEmpty())
                                .map(Long::valueOf)
                                .toList()),
                caseId);
    }

    static List<Note> notes(Transaction transaction, AuditLog.Key key, long id) {
        return AuditLog.find(transaction, key, id).stream()
                .map(logged -> logged.entry().fields())
                .filter(fields -> fields.containsKey("step"))
                .map(f -> new Note(
                        Long.parseLong(f.get("timeNs")) / 1_000_000,
                        f.get("author"),
                        f.get("step"),
                        f.getOrDefault("text", "")))
                .toList();
    }
}
