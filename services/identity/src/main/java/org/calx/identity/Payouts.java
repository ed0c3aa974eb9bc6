package org.calx.identity;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.model.Currency;
import org.calx.model.Privilege;
import org.calx.model.RejectReason;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.view.margin.Withdrawable;

/**
 * Withdraws accounts' free cash on their schedules. Each payout is an ordinary withdrawal, which the exchange checks and an operator
 * releases. A schedule ends with the person or key that set it.
 */
record Payouts(Context context, BankAccounts bankAccounts) {
    static final String MIGRATION = """
            CREATE TABLE payout_schedule (id TEXT PRIMARY KEY, account INTEGER NOT NULL, currency TEXT NOT NULL, every TEXT NOT NULL,
              bank_account TEXT NOT NULL, keep_micros BIGINT NOT NULL, due_day BIGINT NOT NULL, problem TEXT);
            CREATE INDEX payout_schedule_account ON payout_schedule (account);
            CREATE INDEX payout_schedule_due ON payout_schedule (due_day);
            """;

    private static final String KIND = "payout_schedule";
    private static final String TAG = "payout ";
    private static final int MAX_PER_ROUND = 200;
    private static final long MAX_KEEP = 1_000_000_000;

    /** How often an account is paid, by the venue's date in UTC. */
    enum PayoutInterval {
        DAY,
        WEEK,
        MONTH;

        LocalDate next(LocalDate today) {
            return switch (this) {
                case DAY -> today.plusDays(1);
                case WEEK -> today.with(TemporalAdjusters.next(DayOfWeek.MONDAY));
                case MONTH -> today.with(TemporalAdjusters.firstDayOfNextMonth());
            };
        }
    }

    record SetPayoutSchedule(
            @Field(
                    value = "Of the cash.",
                    values = {"USD", "EUR", "CNY"})
            String currency,

            @Field("Each day, each Monday, or the first of each month.")
            PayoutInterval every,

            @Field(value = "The bank account's address or id.", min = 1, max = 64)
            String address,

            @Field(value = "Free cash that stays in the account; none if absent.", min = 0, max = MAX_KEEP)
            Optional<BigDecimal> keep) {}

    record EndPayoutSchedule(
            @Field(
                    value = "Of the cash.",
                    values = {"USD", "EUR", "CNY"})
            String currency) {}

    record PayoutSchedule(
            @Field("Of the cash.") String currency,
            @Field("How often it pays.") PayoutInterval every,
            @Field("The bank account.") String address,
            @Field("Free cash that stays in the account.") BigDecimal keep,
            @Field("The date of the next payout.") LocalDate nextDate,

            @Field("Why the last one failed; it is tried again each day.")
            Optional<String> problem) {}

    private record Stored(
            int accountId,
            Currency currency,
            PayoutInterval every,
            String bankAccountId,
            long keepMicros,
            long dueDay,
            String problem) {
        String id() {
            return accountId + " " + currency;
        }
    }

    void declare(ServiceApi api) {
        context.runtime.makers().endWithMaker(KIND, (sql, made) -> delete(sql, made.id()));
        ServiceMethods<Transaction> methods = new ServiceMethods<>(context.runtime, api, context.runtime::transact);
        PayoutSchedule example = new PayoutSchedule(
                "USD",
                PayoutInterval.WEEK,
                "DE02120300000000202051",
                BigDecimal.TEN,
                LocalDate.of(2027, 1, 18),
                Optional.empty());
        methods.stored(
                ServiceMethods.list(
                        "get_payout_schedules",
                        Access.READ,
                        "Lists the account's payout schedules.",
                        new NoParams(),
                        example),
                (sql, caller, _) -> select(sql, "account = ? ORDER BY currency", caller.accountId()).stream()
                        .map(each -> view(sql, each))
                        .toList());
        methods.stored(
                ServiceMethods.command(
                                "set_payout_schedule",
                                Access.WITHDRAW,
                                "Has the free cash of one currency withdrawn regularly, in place of an earlier schedule.",
                                new SetPayoutSchedule("USD", example.every, example.address, Optional.of(example.keep)),
                                example)
                        .errors(Errors.NOT_REGISTERED, Errors.STILL_WAITING, Errors.CONFLICT, Errors.NOT_OFFERED),
                this::set);
        methods.stored(
                ServiceMethods.command(
                        "end_payout_schedule",
                        Access.WITHDRAW,
                        "Ends a payout schedule. Pending withdrawals stay.",
                        new EndPayoutSchedule("USD"),
                        "ok"),
                (sql, caller, request) -> {
                    delete(sql, caller.accountId() + " " + request.currency);
                    return "ok";
                });
        api.allowWhileRestricted("end_payout_schedule");
    }

    private PayoutSchedule set(Transaction sql, Caller caller, SetPayoutSchedule request) {
        if (!Privilege.REQUEST_WITHDRAWAL.existsIn(
                context.runtime.venue().venue().protocolVersion())) {
            throw Errors.NOT_OFFERED.because("scheduled payouts need protocol version 14; ask the venue's operator");
        }
        Stored schedule = new Stored(
                caller.accountId(),
                Currency.valueOf(request.currency),
                request.every,
                bankAccounts.destination(sql, caller, request.address).id(),
                Money.parameter("keep", request.keep.orElse(BigDecimal.ZERO)).micros(),
                request.every.next(today()).toEpochDay(),
                null);
        delete(sql, schedule.id());
        sql.update(
                "INSERT INTO payout_schedule VALUES (?, ?, ?, ?, ?, ?, ?, NULL)",
                schedule.id(),
                schedule.accountId,
                request.currency,
                schedule.every.name(),
                schedule.bankAccountId,
                schedule.keepMicros,
                schedule.dueDay);
        context.runtime.makers().record(sql, caller, KIND, schedule.id());
        return view(sql, schedule);
    }

    private void delete(Transaction sql, String id) {
        if (sql.update("DELETE FROM payout_schedule WHERE id = ?", id) > 0) {
            context.runtime.makers().revoke(sql, KIND, id);
        }
    }

    /** Ends the schedules that pay to a bank account which is being removed. */
    void endFor(Transaction sql, String bankAccountId) {
        select(sql, "bank_account = ?", bankAccountId).forEach(schedule -> delete(sql, schedule.id()));
    }

    /**
     * Requests some of the payouts that are due. Dates that the venue has missed give one payout.
     *
     * @return how many schedules it has looked at
     */
    int requestDue(Transaction sql) {
        List<Stored> due =
                select(sql, "due_day <= ? ORDER BY due_day, id LIMIT " + MAX_PER_ROUND, today().toEpochDay());
        due.forEach(schedule -> request(sql, schedule));
        return due.size();
    }

    private void request(Transaction sql, Stored schedule) {
        try {
            bankAccounts.destination(sql, Caller.account(schedule.accountId, ""), schedule.bankAccountId);
        } catch (ApiException e) {
            postpone(sql, schedule.id(), PayoutInterval.DAY, e.getMessage());
            return;
        }
        postpone(sql, schedule.id(), schedule.every, null);
        long freeMicros = context.runtime
                .venue()
                .accounts()
                .find(schedule.accountId)
                .map(account -> Withdrawable.micros(account, schedule.currency))
                .orElse(0L);
        long micros = schedule.currency.floorToMinorUnit(freeMicros - schedule.keepMicros);
        if (micros > 0) {
            context.runtime.enqueue(
                    sql,
                    TAG + schedule.id(),
                    commands -> commands.requestWithdrawal(
                            schedule.accountId, schedule.currency, micros, schedule.bankAccountId));
        }
    }

    /** Takes the exchange's answer to any of the service's commands. */
    void onResult(Transaction sql, String tag, RejectReason reason) {
        if (tag.startsWith(TAG) && reason != RejectReason.NONE) {
            postpone(sql, tag.substring(TAG.length()), PayoutInterval.DAY, reason.text());
        }
    }

    private void postpone(Transaction sql, String id, PayoutInterval interval, String problem) {
        sql.update(
                "UPDATE payout_schedule SET due_day = ?, problem = ? WHERE id = ?",
                interval.next(today()).toEpochDay(),
                problem,
                id);
    }

    LocalDate today() {
        return LocalDate.ofEpochDay(TimeUnit.NANOSECONDS.toDays(
                context.runtime.venue().venue().venueTimeNs(TimeUnit.MILLISECONDS.toNanos(context.nowMs()))));
    }

    private PayoutSchedule view(Transaction sql, Stored schedule) {
        return new PayoutSchedule(
                schedule.currency.name(),
                schedule.every,
                bankAccounts.address(sql, schedule.bankAccountId).orElseThrow(),
                new Money(schedule.keepMicros).decimal(),
                LocalDate.ofEpochDay(schedule.dueDay),
                Optional.ofNullable(schedule.problem));
    }

    private static List<Stored> select(Transaction sql, String condition, Object value) {
        return sql.query(
                "SELECT * FROM payout_schedule WHERE " + condition,
                row -> new Stored(
                        row.getInt("account"),
                        Currency.valueOf(row.getString("currency")),
                        PayoutInterval.valueOf(row.getString("every")),
                        row.getString("bank_account"),
                        row.getLong("keep_micros"),
                        row.getLong("due_day"),
                        row.getString("problem")),
                value);
    }
}
