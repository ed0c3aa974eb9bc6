package org.calx.risk.daily;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Privilege;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.service.store.EntityTable;
import org.calx.service.store.Transaction;
import org.calx.view.VenueMirror;

/** Watches what operators do with their keys. It raises at most one alert for each operator, rule and day. */
final class OperatorWatch {
    static final EntityTable<Shapes.RiskAlert> ALERTS = EntityTable.of(
                    "operator_alert", Shapes.RiskAlert.class, Shapes.RiskAlert::alertId)
            .column("reviewed", alert -> alert.reviewedBy().isPresent())
            .column("day", alert -> (int) alert.date().toEpochDay());

    private static final int KEPT_DAYS = 400;

    /** These put a person's judgement in place of a rule or a program. */
    private static final Set<Privilege> OVERRIDES = EnumSet.of(
            Privilege.CORRECT_TRADE,
            Privilege.SET_SETTLEMENT_PRICE,
            Privilege.WAIVE_DAY_STEP,
            Privilege.CLOSE_OUT,
            Privilege.SET_MARK,
            Privilege.SET_RISK_ARRAY,
            Privilege.PUBLISH_FIXING,
            Privilege.WITHDRAW,
            Privilege.SET_FUND_CONTRIBUTION,
            Privilege.SET_ACCOUNT_RISK,
            Privilege.LIFT_KILL_SWITCH);

    private final Settings.Watch settings;
    private final VenueMirror venue;

    /** Of the command whose events are being read. A transaction never ends inside a command. */
    private final Set<Integer> touched = new TreeSet<>();

    private final Set<Integer> ordering = new TreeSet<>();
    private Privilege used;
    private boolean setsHolidays;

    OperatorWatch(Settings.Watch settings, VenueMirror venue) {
        this.settings = settings;
        this.venue = venue;
    }

    /** @param nowNs the event's venue time */
    void onEvent(Transaction sql, long nowNs, boolean lastOfCommand, ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.PrivilegeUsed e -> used = e.privilege();
            case ExchangeEvent.HolidaysSet _ -> setsHolidays = true;
            case ExchangeEvent.OrderAccepted e -> ordering.add(e.accountId());
            case ExchangeEvent.Posted e -> touched.addAll(List.of(e.debitAccountId(), e.creditAccountId()));
            case ExchangeEvent.TradeBusted e -> touched.addAll(List.of(e.buyerAccountId(), e.sellerAccountId()));
            case ExchangeEvent.TradeAdjusted e -> touched.addAll(List.of(e.buyerAccountId(), e.sellerAccountId()));
            case ExchangeEvent.AccountRiskSet e -> touched.add(e.risk().accountId());
            case ExchangeEvent.AccountFeeTierSet e -> touched.add(e.accountId());
            case ExchangeEvent.AccountStatusSet e -> touched.add(e.accountId());
            case ExchangeEvent.HedgerSet e -> touched.add(e.accountId());
            case ExchangeEvent.CollateralChanged e -> touched.add(e.accountId());
            case ExchangeEvent.CommandResult e -> {
                if (!e.duplicate() && e.reason() == RejectReason.NONE && isOperator(e.senderId())) {
                    onCommand(sql, e.senderId(), nowNs);
                }
                // What follows the result, such as a part of a state image, is not the sender's doing.
                forget();
            }
            default -> {}
        }
        if (lastOfCommand) {
            forget();
        }
    }

    private void forget() {
        touched.clear();
        ordering.clear();
        used = null;
        setsHolidays = false;
    }

    private boolean isOperator(int senderId) {
        return venue.senders()
                .find(senderId)
                .filter(sender -> sender.role() == SenderRole.OPERATOR)
                .isPresent();
    }

    private void onCommand(Transaction sql, int senderId, long nowNs) {
        String operator = "operator:" + senderId;
        if (used == null) {
            ordering.forEach(accountId -> raise(
                    sql, operator, Shapes.RiskRule.SELF_DEALING, nowNs, "entered an order for account " + accountId));
            return;
        }
        String action = used.name().toLowerCase(Locale.ROOT);
        touched.stream()
                .filter(accountId -> isRelated(senderId, accountId))
                .forEach(accountId -> raise(
                        sql,
                        operator,
                        Shapes.RiskRule.SELF_DEALING,
                        nowNs,
                        action + " for related account " + accountId));
        // A calendar is one decision, though it takes a command for each market and month.
        boolean isOverride = setsHolidays ? count(sql, operator, "holidays", nowNs) == 1 : OVERRIDES.contains(used);
        onAction(sql, operator, action, isOverride, nowNs);
    }

    boolean isRelated(int senderId, int accountId) {
        return settings.related().getOrDefault(senderId, Set.of()).contains(accountId);
    }

    /** Any privileged action, in the exchange or in this service. */
    void onAction(Transaction sql, String operator, String action, boolean isOverride, long nowNs) {
        LocalTime time = Instant.EPOCH.plusNanos(nowNs).atZone(settings.zone()).toLocalTime();
        boolean isAfterStart = !time.isBefore(settings.from());
        boolean isBeforeEnd = time.isBefore(settings.until());
        if (!(settings.from().isBefore(settings.until()) ? isAfterStart && isBeforeEnd : isAfterStart || isBeforeEnd)) {
            raise(
                    sql,
                    operator,
                    Shapes.RiskRule.UNUSUAL_HOURS,
                    nowNs,
                    action + " at " + time.truncatedTo(ChronoUnit.MINUTES));
        }
        if (isOverride && count(sql, operator, "override", nowNs) > settings.maxOverrides()) {
            raise(
                    sql,
                    operator,
                    Shapes.RiskRule.MANY_OVERRIDES,
                    nowNs,
                    "more than " + settings.maxOverrides() + " overrides, then " + action);
        }
    }

    private void raise(Transaction sql, String operator, Shapes.RiskRule rule, long nowNs, String text) {
        if (count(sql, operator, rule.name(), nowNs) == 1) {
            ALERTS.save(
                    sql, new Shapes.RiskAlert(ALERTS.nextId(sql), date(nowNs), operator, rule, text, Optional.empty()));
        }
    }

    /** Adds one to the day's count. @return the count */
    private long count(Transaction sql, String operator, String kind, long nowNs) {
        return sql.number(
                "INSERT INTO operator_count VALUES (?, ?, ?, 1) ON CONFLICT (who, kind, day) DO UPDATE SET total = operator_count.total + 1 RETURNING total",
                operator,
                kind,
                (int) date(nowNs).toEpochDay());
    }

    private LocalDate date(long nowNs) {
        return LocalDate.ofInstant(Instant.EPOCH.plusNanos(nowNs), settings.zone());
    }

    static void prune(Run run) {
        run.sql().update("DELETE FROM operator_count WHERE day < ?", run.day() - KEPT_DAYS);
        run.sql()
                .update(
                        "DELETE FROM operator_alert WHERE reviewed AND day < ? AND id < ?",
                        run.day() - KEPT_DAYS,
                        run.sql().number("SELECT MAX(id) FROM operator_alert"));
    }
}
