package org.calx.grid.internal.methods;

import static org.calx.service.ServiceMethods.query;

import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.internal.contracts.Deposits;
import org.calx.grid.internal.facts.AccountReports;
import org.calx.grid.internal.facts.LeaseTotals;
import org.calx.grid.internal.facts.RentSecurity;
import org.calx.grid.internal.facts.TitleSecurity;
import org.calx.grid.internal.service.GridService;
import org.calx.grid.money.LeaseFacts;
import org.calx.grid.state.Account;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;
import org.calx.service.internal.facts.AccountFacts;
import org.calx.service.internal.facts.ComputeFacts.BilledHours;
import org.calx.service.internal.facts.ComputeFacts.HoursQuery;
import org.calx.service.internal.facts.ComputeFacts.LeaseRevenue;
import org.calx.service.internal.facts.ComputeFacts.Revenues;
import org.calx.service.internal.facts.EstateFacts.EstateReport;
import org.calx.service.internal.facts.SharedFacts;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;

/** How a lease reaches the finance service: first as its provider's statement, and then through that service's own calls. */
record LeaseSync(GridService service, ServiceMethods<Grid> methods) {
    void declare(ServiceApi api) {
        LeaseFacts facts = new LeaseFacts(service.grid, service.bills);
        methods.stored(
                query(
                                "get_lease_statement",
                                Access.PROVIDER,
                                "Returns a signed statement of a lease's rent, for the finance service.",
                                new LeaseId(17),
                                new LeaseFacts.SignedLease("{}", "c2ln"))
                        .errors(GridErrors.NOT_FOUND, GridErrors.WRONG_STATE),
                (caller, request) -> facts.statement(caller.accountId(), request.leaseId()));
        api.unlistedMethod(
                MethodSpec.query(
                                "private/grid.calx_closed_out",
                                Access.OPERATOR,
                                "Returns whether a declared default is closed out here.")
                        .params(AccountFacts.OfAccount.class)
                        .returns(Boolean.class)
                        .example(new AccountFacts.OfAccount(1), true),
                (_, asked) -> service.grid.accounts.get(asked.accountId()) instanceof Account account
                        && account.closeOut != null
                        && account.closeOut.isDone);
        SharedFacts.CONTRACT_DEPOSIT.serve(
                api,
                query -> service.grid.transact(() -> new SharedFacts.ContractDeposit(
                        new Deposits(service.grid, service.grid.runtime, service.grid.customers, service.grid.accounts)
                                .percent(query.accountId()))));
        SharedFacts.LEASE_MONTHS.serve(
                api,
                query -> service.grid.transact(() -> new LeaseTotals(
                                service.grid,
                                service.grid.clock,
                                service.grid.settings,
                                service.grid.leases,
                                service.grid.contracts)
                        .of(query.accountId())));
        SharedFacts.LEASE_REVENUE.serve(
                api,
                query ->
                        service.grid.transact(() -> new Revenues(
                                query.leases().stream()
                                        .flatMap(id -> facts.contract(id).stream())
                                        .map(LeaseSync::revenue)
                                        .toList(),
                                query.meters().stream()
                                        .flatMap(meter -> hours(facts, meter).stream())
                                        .toList(),
                                query.titles()
                                        .map(new TitleSecurity(
                                                service.grid, service.grid.runtime, service.grid.contracts)::sync),
                                new RentSecurity(service.grid, service.escrow).sync(query),
                                query.estates()
                                        .map(asked -> new EstateReport(
                                                facts.sync(asked.sales()),
                                                new AccountReports(
                                                                service.grid,
                                                                service.grid.clock,
                                                                service.grid.customers,
                                                                service.grid.accounts,
                                                                service.grid.nodes,
                                                                service.grid.contracts,
                                                                service.escrow)
                                                        .of(asked.accounts()))))));
    }

    private static Optional<BilledHours> hours(LeaseFacts facts, HoursQuery of) {
        return facts.read(new LeaseFacts.Meter(of.id(), of.account(), of.buys(), of.model(), of.fromS(), of.toS()))
                .map(gpuS -> new BilledHours(of.id(), gpuS));
    }

    private static LeaseRevenue revenue(LeaseFacts.Contract of) {
        return new LeaseRevenue(
                of.lease(),
                of.account(),
                of.issuedS(),
                of.model(),
                of.simulated(),
                of.startS(),
                of.endS(),
                of.earnedMicros(),
                of.unpaidMicros(),
                of.settled());
    }
}
