package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.DEMAND;
import static org.calx.grid.methods.Examples.END_S;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.JOB;
import static org.calx.grid.methods.Examples.LEASE;
import static org.calx.grid.methods.Examples.LEASES;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.grid.methods.Examples.PAGING;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.grid.methods.Examples.TOTAL;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;
import static org.calx.service.method.Access.TRADE;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.calx.grid.api.Billing.Bill;
import org.calx.grid.api.Billing.Dispute;
import org.calx.grid.api.Billing.GetBill;
import org.calx.grid.api.Billing.SetBudget;
import org.calx.grid.api.Billing.Spending;
import org.calx.grid.api.Green.MatchEnergy;
import org.calx.grid.api.Green.Matched;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Activity;
import org.calx.grid.api.Renting.ActivityKind;
import org.calx.grid.api.Renting.Extend;
import org.calx.grid.api.Renting.Info;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Offer;
import org.calx.grid.api.Renting.OfferFilter;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Replace;
import org.calx.grid.api.Running.GetLogs;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobPage;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Running.Logs;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.api.Running.Upload;
import org.calx.grid.api.Running.Uploaded;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.money.Focus;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Shape;
import org.calx.grid.state.Table;
import org.calx.service.Invoice;
import org.calx.service.ServiceMethods;
import org.calx.service.internal.tax.AccountNames;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;

/** The methods of buyers. */
record BuyerMethods(GridService service, ServiceMethods<Grid> methods, AccountNames names) {

    void declare() {
        shopping();
        renting();
        leases();
        quotes();
        jobs();
        jobStates();
        money();
        invoices();
    }

    private void shopping() {
        Grid grid = service.grid;
        methods.inMemory(
                query(
                        "get_info",
                        PUBLIC,
                        "Returns the terms of the compute market.",
                        new NoParams(),
                        new Info(20, "USD", 20, 21_600, NOW_S)),
                (_, _) -> new Info(
                        grid.runtime.client().senderId(),
                        grid.settings.currency().name(),
                        grid.settings.releaseFeePercent(),
                        grid.settings.disputeWindowS(),
                        grid.nowS()));
        methods.stored(
                list(
                        "get_prices",
                        PUBLIC,
                        "Lists the machines on offer.",
                        new OfferFilter(Optional.of("H100")),
                        new Sizing.Offer(
                                new Offer(
                                        "H100",
                                        GradeClass.A,
                                        new BigDecimal("0.98"),
                                        "DE",
                                        "north-1",
                                        "infiniband",
                                        false,
                                        64,
                                        56,
                                        PRICE,
                                        Optional.of(new BigDecimal("1.20")),
                                        Optional.empty(),
                                        Optional.of(310),
                                        Optional.empty()),
                                Optional.of(12L),
                                Shape.gib(245_760),
                                Shape.gib(1_843_200),
                                Needing.Platform.EXAMPLE)),
                (_, filter) -> service.offers.listSized(filter));
    }

    private void renting() {
        methods.stored(
                command(
                                "rent",
                                RENT,
                                "Rents the best match. The lease is pending until the exchange holds its total, which needs an allowance.",
                                new Sizing.Rent(new Rent(REQUEST, DEMAND), Sizing.Minimum.NONE),
                                LEASE)
                        .errors(NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED, GridErrors.NOT_AUTHORISED),
                (caller, asked) -> service.view(service.leases.rent(
                        caller.accountId(),
                        asked.rent().requestId(),
                        asked.rent().demand(),
                        Shape.of(asked.minimum()),
                        asked.providerId())));
    }

    private void leases() {
        methods.stored(
                query("get_leases", READ, "Lists the account's leases and bids.", PAGING, LEASES),
                (caller, paging) -> service.page(service.grid.leases.ofOwner(caller.accountId(), paging), paging));
        onLease(
                query("get_lease", READ, "Returns a lease.", new LeaseId(17), LEASE)
                        .errors(NOT_FOUND),
                LeaseId::leaseId,
                (_, _) -> {});
        onLease(
                command(
                                "extend",
                                RENT,
                                "Extends a lease on the same nodes at today's price, once the exchange holds the added total.",
                                new Extend(17, END_S, Optional.empty()),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                Extend::leaseId,
                service.leases::extend);
        onLease(
                command(
                                "release",
                                RENT,
                                "Ends a lease and its jobs. Reserved time that is given up costs the release fee.",
                                new LeaseId(17),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE),
                LeaseId::leaseId,
                (lease, _) -> service.leases.release(lease));
        onLease(
                command(
                                "replace",
                                RENT,
                                "Swaps nodes of a lease for others of the same cluster. Its jobs start again.",
                                new Replace(17, Optional.of("gpu-03")),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                Replace::leaseId,
                (lease, request) -> service.repairs.replace(lease.requireUntransferred(), request.node()));

        onLease(
                command(
                                "dispute",
                                RENT,
                                "Disputes reported usage, which stops the lease's payments.",
                                new Dispute(17, NOW_S, END_S, "The node did not answer."),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE),
                Dispute::leaseId,
                service.metering::dispute);
    }

    /** A method that acts on one of the caller's leases and returns it. */
    private <P extends Record> void onLease(
            MethodSpec<P, LeaseView> spec, ToLongFunction<P> id, BiConsumer<Lease, P> action) {
        methods.stored(spec, (caller, params) -> {
            Lease lease = service.grid.leases.owned(caller.accountId(), id.applyAsLong(params));
            action.accept(lease, params);
            return service.view(lease);
        });
    }

    private void quotes() {
        Grid grid = service.grid;
        methods.stored(
                query(
                                "get_extension_quote",
                                READ,
                                "Returns the price and total of extending a lease.",
                                new Extend(17, END_S, Optional.empty()),
                                Quoted.Quote.example(
                                        new Quote("north-1", "DE", GradeClass.A, false, 1, NOW_S, END_S, PRICE, TOTAL)))
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> {
                    Lease lease = grid.leases.owned(caller.accountId(), request.leaseId());
                    return service.pricesFor(caller.accountId())
                            .addTo(
                                    service.leases.quoteExtensionTerms(lease, request),
                                    service.leases.extensionTaxBps(lease, request));
                });
        methods.inMemory(
                list(
                        "get_activity",
                        PUBLIC,
                        "Lists the market's latest events since the service started, newest first. Buyers are not named.",
                        new NoParams(),
                        new Activity(NOW_S, ActivityKind.REPLACED, "H100", 8, "north-1", false)),
                (_, _) -> List.copyOf(grid.activity));
    }

    private void jobs() {
        methods.stored(
                command(
                                "upload_folder",
                                RENT,
                                "Uploads a piece of a job's zipped folder.",
                                new Upload(HEX, 0, "UEsDBA=="),
                                new Uploaded(4))
                        .errors(LIMIT_REACHED),
                (caller, upload) -> service.folders.upload(caller.accountId(), upload));
        methods.stored(
                command(
                                "submit_job",
                                RENT,
                                "Runs a job on a lease, or on machines that are rented for it.",
                                new Submit(
                                        REQUEST,
                                        Optional.of(17L),
                                        Optional.empty(),
                                        "train",
                                        Optional.empty(),
                                        "python train.py",
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(3_600L)),
                                JOB)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, submit) ->
                        service.jobs.submit(caller.accountId(), submit).view());
    }

    private void jobStates() {
        Table<Job> jobs = service.grid.jobs;
        methods.stored(
                query(
                        "get_jobs",
                        READ,
                        "Lists the account's jobs.",
                        PAGING,
                        new JobPage(List.of(JOB), Optional.empty())),
                (caller, paging) -> {
                    List<JobView> found = jobs.ofOwner(caller.accountId(), paging).stream()
                            .map(Job::view)
                            .toList();
                    return new JobPage(found, paging.after(found, JobView::jobId));
                });
        methods.stored(
                query(
                                "get_logs",
                                READ,
                                "Returns a job's state and output.",
                                new GetLogs(5, 0),
                                new Logs(JOB, "b2sK", 3))
                        .errors(NOT_FOUND),
                (caller, request) -> service.jobs.logs(
                        service.grid.ownership.requireEntry(jobs.owned(caller.accountId(), request.jobId())),
                        request.offset()));
        methods.stored(
                command("cancel_job", RENT, "Cancels a job.", new JobId(5), JOB).errors(NOT_FOUND),
                (caller, request) -> {
                    Job job = jobs.owned(caller.accountId(), request.jobId());
                    service.jobs.cancel(job);
                    return job.view();
                });
    }

    private void invoices() {
        methods.stored(
                query(
                        "get_invoice",
                        READ,
                        "Returns the data of a month's invoice for rented machines.",
                        Invoice.EXAMPLE_REQUEST,
                        Invoice.example("compute", "H800 rental")),
                (caller, request) -> service.bills.invoice(caller.accountId(), request));
    }

    private void money() {
        Grid grid = service.grid;
        Spending spending = new Spending(Optional.of(BigDecimal.valueOf(5_000)), BigDecimal.ZERO, TOTAL);
        methods.stored(
                query(
                        "get_spending",
                        READ,
                        "Returns the account's monthly budget and what counts against it.",
                        new NoParams(),
                        spending),
                (caller, _) -> service.bills.spending(grid.account(caller.accountId())));
        methods.stored(
                command(
                                "set_budget",
                                TRADE,
                                "Lets an admin set the monthly budget. Leases that exist go on.",
                                new SetBudget(spending.budget()),
                                spending)
                        .errors(GridErrors.NOT_AUTHORISED),
                (caller, request) -> {
                    Long micros = request.amount()
                            .map(amount -> Amounts.micros("amount", amount))
                            .orElse(null);
                    Account account = grid.account(caller.accountId());
                    new UserBudgets(grid).requireUnlimited(account.accountId);
                    account.budgetMicros = micros;
                    return service.bills.spending(account);
                });
        methods.stored(
                query(
                        "get_bill",
                        READ,
                        "Returns the charges that were booked in a month, in the FOCUS format.",
                        new GetBill(Optional.of("2027-01"), PAGING),
                        new Bill(List.of(Map.of("BilledCost", "240.00")), Optional.empty())),
                (caller, request) -> Focus.named(
                        service.bills.bill(caller.accountId(), request),
                        () -> names.billed(grid.sql(), caller.accountId())));
        methods.stored(
                command(
                                "match_energy",
                                TRADE,
                                "Retires certificates against a lease's energy, and buys those that are missing.",
                                new MatchEnergy(17, Optional.of(BigDecimal.TEN)),
                                new Matched(0, 60_000, new BigDecimal("0.48")))
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> service.certificates.match(
                        grid.leases.owned(caller.accountId(), request.leaseId()), request.maxPrice()));
    }
}
