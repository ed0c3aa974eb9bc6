package org.calx.risk.daily;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.model.Rating;
import org.calx.model.Side;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.ChannelSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;
import org.calx.supervision.credit.Scorecard;
import org.calx.supervision.credit.Statement;
import org.calx.view.AccountView;

/** The service's methods and channels. */
final class RiskMethods {
    private static final Shapes.RiskChange CHANGE = Reports.forMembers(new Change(
            7,
            Change.Kind.SCAN_RANGE,
            "H100",
            0,
            "COMPUTE",
            1_000,
            1_200,
            "volatility",
            Change.State.ANNOUNCED,
            1_798_000_000_000_000_000L,
            0,
            ""));
    private static final Shapes.RiskAlert ALERT = new Shapes.RiskAlert(
            3,
            LocalDate.of(2027, 1, 15),
            "operator:1",
            Shapes.RiskRule.UNUSUAL_HOURS,
            "deposit at 03:12",
            Optional.of("operator:100"));
    private static final Shapes.RiskNotices NOTICES =
            new Shapes.RiskNotices(List.of(CHANGE), Map.of("H100", Figures.share(1_000)), List.of());

    private final ServiceRuntime runtime;
    private final Changes changes;
    private final DailyRun daily;
    private final OperatorWatch watch;

    RiskMethods(ServiceRuntime runtime, Changes changes, DailyRun daily, OperatorWatch watch) {
        this.runtime = runtime;
        this.changes = changes;
        this.daily = daily;
        this.watch = watch;
    }

    /** Declares the channels. @return what publishes a change on the right one */
    static Consumer<Change> channels(ServiceApi api) {
        var all = api.channel(new ChannelSpec<>(
                "risk.notices",
                "A change of a product's margin is announced, or takes effect.",
                Shapes.RiskChange.class));
        var own = api.channel(new ChannelSpec<>(
                "user.risk.notices",
                "The same for the account's rating and fund contributions.",
                Shapes.RiskChange.class));
        return change -> {
            if (change.accountId() == 0) {
                all.publish(Reports.forMembers(change));
            } else {
                own.publishTo(change.accountId(), Reports.forMembers(change));
            }
        };
    }

    void addTo(ServiceApi api) {
        ServiceMethods<Transaction> methods = new ServiceMethods<>(runtime, api, runtime::transact);
        addCashQueries(methods);
        methods.inMemory(
                ServiceMethods.query(
                        "get_parameters",
                        Access.PUBLIC,
                        "Returns the scan ranges, and the announced changes of margin.",
                        new NoParams(),
                        NOTICES),
                (_, _) -> daily.reports.notices(0));
        methods.inMemory(
                ServiceMethods.query(
                        "get_notices",
                        Access.READ,
                        "Returns the announced changes with what they would cost the account, and its fund contributions.",
                        new NoParams(),
                        NOTICES),
                (caller, _) -> daily.reports.notices(caller.accountId()));
        methods.stored(
                ServiceMethods.query(
                        "get_report",
                        Access.OPERATOR,
                        "Returns the last daily runs, and what waits for an operator.",
                        new NoParams(),
                        new Shapes.RiskReport(
                                List.of(), List.of(CHANGE), List.of(), List.of(), List.of(), List.of(ALERT))),
                (sql, _, _) -> daily.reports.report(sql, daily.ratings));
        methods.stored(
                ServiceMethods.command(
                                "decide",
                                Access.OPERATOR,
                                "Approves or rejects a proposed scan range or rating.",
                                new Shapes.RiskDecision(7, true),
                                CHANGE)
                        .errors(ServiceErrors.NOT_FOUND, ServiceErrors.WRONG_STATE, ServiceErrors.NOT_ALLOWED),
                this::decide);
        methods.stored(
                ServiceMethods.command(
                                "review_alert",
                                Access.OPERATOR,
                                "Marks an alert on another operator as reviewed.",
                                new Shapes.RiskReview(3),
                                ALERT)
                        .errors(ServiceErrors.NOT_FOUND, ServiceErrors.NOT_ALLOWED),
                this::review);
        methods.stored(
                ServiceMethods.command(
                                "set_statement",
                                Access.OPERATOR,
                                "Stores a company's financial statement for its daily rating.",
                                new Shapes.RiskStatement(12, Map.of("total_assets", BigDecimal.TEN)),
                                new Shapes.RiskRating(12, Rating.A, Rating.C, List.of("most ratios are missing")))
                        .errors(ServiceErrors.NOT_FOUND, ServiceErrors.NOT_ALLOWED),
                this::setStatement);
    }

    private void addCashQueries(ServiceMethods<Transaction> methods) {
        methods.inMemory(
                ServiceMethods.query(
                                "get_hedge_cash",
                                Access.READ,
                                "Returns all the cash that a hedge needs now, and could need after a move of 30 % either way.",
                                new Shapes.HedgeCashRequest(
                                        List.of(new Shapes.HedgeCashOrder(
                                                "H100-30SEP26", Side.BUY, 10, Optional.of(new BigDecimal("2.50")))),
                                        false),
                                HedgeCash.EXAMPLE)
                        .errors(ServiceErrors.NOT_FOUND, ServiceErrors.WRONG_STATE),
                (caller, request) -> daily.hedgeCash.of(caller.accountId(), request));
        methods.inMemory(
                ServiceMethods.query(
                        "get_resources",
                        Access.OPERATOR,
                        "Returns the house's capital and the default fund, and what the stated stress would leave unpaid.",
                        new NoParams(),
                        new Shapes.RiskResources(List.of(new Shapes.RiskCover(
                                "USD", new BigDecimal("250000.00"), BigDecimal.ZERO, BigDecimal.ZERO)))),
                (_, _) -> DefaultWatch.resources(runtime.venue()));
    }

    private Shapes.RiskChange decide(Transaction sql, Caller caller, Shapes.RiskDecision decision) {
        Change change = changes.byId(sql, decision.changeId())
                .orElseThrow(() -> ServiceErrors.NOT_FOUND.because("there is no change " + decision.changeId()));
        requireAllowed(caller, change.accountId());
        if (change.state() != Change.State.PROPOSED) {
            throw ServiceErrors.WRONG_STATE.because(
                    "change " + change.id() + " has been decided, or replaced by a newer proposal");
        }
        long nowNs = RiskService.nowNs(runtime.venue());
        watch.onAction(
                sql,
                caller.name(),
                (decision.approve() ? "approved" : "rejected") + " change " + change.id(),
                !decision.approve(),
                nowNs);
        return daily.reports.forOperator(changes.decide(sql, change, decision.approve(), caller.name(), nowNs));
    }

    private Shapes.RiskAlert review(Transaction sql, Caller caller, Shapes.RiskReview review) {
        requireAllowed(caller, 0);
        Shapes.RiskAlert alert = OperatorWatch.ALERTS
                .find(sql, review.alertId())
                .orElseThrow(() -> ServiceErrors.NOT_FOUND.because("there is no alert " + review.alertId()));
        if (alert.operator().equals(caller.name())) {
            throw ServiceErrors.NOT_ALLOWED.because("the alert is about you, so another operator must review it");
        }
        return OperatorWatch.ALERTS.save(
                sql,
                new Shapes.RiskAlert(
                        alert.alertId(),
                        alert.date(),
                        alert.operator(),
                        alert.rule(),
                        alert.text(),
                        alert.reviewedBy().or(() -> Optional.of(caller.name()))));
    }

    private Shapes.RiskRating setStatement(Transaction sql, Caller caller, Shapes.RiskStatement given) {
        requireAllowed(caller, given.accountId());
        AccountView account = runtime.venue()
                .accounts()
                .find(given.accountId())
                .orElseThrow(() -> ServiceErrors.NOT_FOUND.because("there is no account " + given.accountId()));
        if (!Statement.ITEMS.containsAll(given.statement().keySet())) {
            throw ApiException.invalid("statement", "its items are " + String.join(", ", Statement.ITEMS));
        }
        Map<String, Double> items = new TreeMap<>();
        given.statement().forEach((item, amount) -> items.put(item, amount.doubleValue()));
        if (!items.values().stream().allMatch(Double::isFinite)) {
            throw ApiException.invalid("statement", "has an amount that is too large");
        }
        Scorecard.Assessment result = daily.ratings.setStatement(sql, account.accountId, new Statement(items));
        return new Shapes.RiskRating(account.accountId, account.risk().rating(), result.rating(), result.reasons());
    }

    /** The console also admits service and emergency keys, which may only read here. */
    private void requireAllowed(Caller caller, int accountId) {
        if (!caller.has(Access.OPERATOR)) {
            throw ServiceErrors.NOT_ALLOWED.because("only an operator may do this");
        }
        if (watch.isRelated(caller.operatorId(), accountId)) {
            throw ServiceErrors.NOT_ALLOWED.because(
                    "account " + accountId + " is related to you, so another operator must do this");
        }
    }
}
