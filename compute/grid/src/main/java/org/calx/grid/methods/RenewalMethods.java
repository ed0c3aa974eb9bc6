package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.TOTAL;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renewing.Costs;
import org.calx.grid.api.Renewing.LeaseCost;
import org.calx.grid.api.Renewing.PlanRenewal;
import org.calx.grid.api.Renewing.RenewalAllowance;
import org.calx.grid.api.Renewing.RenewalPlan;
import org.calx.grid.api.Renewing.RenewalTerms;
import org.calx.grid.api.Renewing.SetRenewal;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.api.internal.AcceptPrice;
import org.calx.grid.api.internal.HoldRejection;
import org.calx.grid.api.internal.HoldRejection.HoldSubject;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.job.JobQueue;
import org.calx.grid.job.JobSpec;
import org.calx.grid.market.Renewals;
import org.calx.grid.methods.api.CostApi;
import org.calx.grid.methods.api.CostApi.Runway;
import org.calx.grid.methods.api.CostApi.RunwayLimit;
import org.calx.grid.money.Accruals;
import org.calx.grid.service.GridService;
import org.calx.grid.service.StorageRents;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.ServiceMethods;
import org.calx.service.method.ApiException;
import org.calx.service.method.NoParams;

/** The methods of leases that renew, and of costs so far. */
record RenewalMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final int MAX_LISTED = 1_000;
    private static final RenewalTerms TERMS = new RenewalTerms(PRICE, TOTAL, new BigDecimal("12.0"));
    private static final LeaseCost COST =
            new LeaseCost(17, new BigDecimal("20.00"), new BigDecimal("120.00"), Optional.of(TERMS), Optional.empty());

    void declare() {
        Task task = new Task(
                "resources: {model: H100, gpus: 8}\ncommand: python train.py",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        methods.stored(
                query(
                                "plan_renewal",
                                READ,
                                "Returns the terms on which a job file's lease can renew.",
                                new PlanRenewal(task, Optional.of(TOTAL)),
                                new Quoted.RenewalPlan(
                                        new RenewalPlan(Optional.of(TERMS)),
                                        Optional.of(Quoted.NOTICE_DAYS),
                                        Optional.empty()))
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> plan(caller.accountId(), request));
        methods.stored(
                command(
                                "set_renewal",
                                RENT,
                                "Lets a lease renew by the hour while it has a job, within a budget.",
                                new SetRenewal(17, TOTAL),
                                COST)
                        .errors(NOT_FOUND, WRONG_STATE, OVER_BUDGET),
                (caller, request) -> {
                    Lease lease = service.grid.leases.owned(caller.accountId(), request.leaseId());
                    service.renewals.enable(lease, Optional.of(Amounts.micros("budget", request.budget())));
                    return cost(lease);
                });
        declareAcceptPrice();
        declareHoldRejection();
        methods.stored(
                query(
                        "get_renewal_allowance",
                        READ,
                        "Returns the allowance that the account's renewals, contracts, storage and waiting jobs need.",
                        new NoParams(),
                        new RenewalAllowance(TOTAL)),
                (caller, _) ->
                        new RenewalAllowance(Amounts.decimal(service.instances.allowanceMicros(caller.accountId())
                                        + service.services.allowanceMicros(caller.accountId())
                                        + StorageRents.of(service).allowanceMicros(caller.accountId())
                                        + service.conversions.allowanceMicros(caller.accountId())
                                        + service.grid.contractValues.allowanceMicros(caller.accountId()))
                                .add(JobQueue.maxTotal(service.grid, caller.accountId()))));
        declareCosts();
    }

    private void declareCosts() {
        Optional<Long> untilS = Optional.of(Examples.END_S);
        Runway runway =
                new Runway("trainer", 17, PRICE, untilS, Optional.of(RunwayLimit.BUDGET), Optional.empty(), untilS);
        methods.stored(
                query(
                        "get_costs",
                        READ,
                        "Returns what the account's open leases have cost so far, and how long money and budgets last.",
                        new NoParams(),
                        new CostApi.Costs(new Costs(COST.accrued(), List.of(COST)), Optional.of(List.of(runway)))),
                (caller, _) -> new CostApi.Costs(
                        costs(service.grid.accounts.get(caller.accountId())),
                        Optional.of(service.runways.of(caller.accountId()).stream()
                                .limit(MAX_LISTED)
                                .toList())));
    }

    private void declareHoldRejection() {
        methods.stored(
                query(
                                HoldRejection.METHOD,
                                READ,
                                "Returns why the exchange did not hold the money for a lease, or for an instance's last start.",
                                new HoldSubject(Optional.of(17L), Optional.empty()),
                                new HoldRejection(Optional.of("ALLOWANCE_EXCEEDED")))
                        .errors(NOT_FOUND),
                (caller, subject) -> holdRejection(caller.accountId(), subject));
    }

    private HoldRejection holdRejection(int accountId, HoldSubject subject) {
        if (subject.instance().isPresent()) {
            return new HoldRejection(Optional.ofNullable(
                    service.instances.named(accountId, subject.instance().get()).holdRejection));
        }
        long leaseId = subject.leaseId().orElseThrow(() -> ApiException.invalid("lease_id", "is required"));
        return new HoldRejection(Optional.ofNullable(service.grid.leases.owned(accountId, leaseId).holdRejection));
    }

    private void declareAcceptPrice() {
        methods.stored(
                command(
                                "accept_price",
                                RENT,
                                "Sets the price up to which a lease renews once its own is no longer fixed.",
                                new AcceptPrice(17, PRICE),
                                COST)
                        .errors(NOT_FOUND, WRONG_STATE, OVER_BUDGET),
                (caller, request) -> {
                    Lease lease = service.grid.leases.owned(caller.accountId(), request.leaseId());
                    service.renewals.acceptPrice(lease, Amounts.micros("max_price", request.maxPrice()));
                    return cost(lease);
                });
    }

    private Quoted.RenewalPlan plan(int accountId, PlanRenewal request) {
        TaskPlan plan = service.tasks.plan(accountId, request.task());
        Optional<RenewalTerms> terms = terms(plan, request);
        return new Quoted.RenewalPlan(
                new RenewalPlan(terms),
                Optional.of(Quoted.NOTICE_DAYS),
                terms.map(found -> Purchase.of(plan.quote().orElseThrow(), found))
                        .map(service.pricesFor(accountId)::of));
    }

    private Optional<RenewalTerms> terms(TaskPlan plan, PlanRenewal request) {
        Task task = request.task();
        if (plan.quote().isEmpty() && request.budget().isPresent()) {
            throw ApiException.invalid(
                    "budget", "is for a job that rents its machines; for a lease, use calx lease renew");
        }
        if (plan.quote().isEmpty()
                || request.budget().isEmpty() && (task.hours().isPresent() || JobSpec.statesHours(task.file()))) {
            return Optional.empty();
        }
        Quote quote = plan.quote().get();
        Demand demand = plan.demand().orElseThrow();
        long priceMicros = service.renewals.priceMicros(quote, demand);
        return Optional.of(Renewals.terms(
                quote, demand.gpus(), priceMicros, request.budget().map(budget -> Amounts.micros("budget", budget))));
    }

    /** @param account null if it has never rented */
    private static Costs costs(Account account) {
        List<Lease> leases =
                account == null ? List.of() : List.copyOf(account.leases).reversed();
        return new Costs(
                Amounts.decimal(leases.stream().mapToLong(Accruals::micros).sum()),
                leases.stream().limit(MAX_LISTED).map(RenewalMethods::cost).toList());
    }

    private static LeaseCost cost(Lease lease) {
        return new LeaseCost(
                lease.id,
                Amounts.decimal(lease.billedMicros),
                Amounts.decimal(Accruals.micros(lease)),
                Renewals.terms(lease),
                Renewals.warning(lease));
    }
}
