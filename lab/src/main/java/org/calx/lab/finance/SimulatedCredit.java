package org.calx.lab.finance;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.finance.api.Common.Act;
import org.calx.finance.api.Common.ActWith;
import org.calx.finance.api.Common.Info;
import org.calx.finance.api.Investing.CreatePool;
import org.calx.finance.api.Investing.CreateUnits;
import org.calx.finance.api.Investing.OfferUnits;
import org.calx.finance.api.Investing.PoolTerms;
import org.calx.finance.api.Investing.PoolView;
import org.calx.finance.api.Investing.Tranche;
import org.calx.finance.api.Lending.Consequence;
import org.calx.finance.api.Lending.Covenant;
import org.calx.finance.api.Lending.CovenantState;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.api.Lending.LoanTerms;
import org.calx.finance.api.Lending.LoanView;
import org.calx.finance.api.Lending.Ratio;
import org.calx.finance.api.Lending.RequestLoan;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.state.Digests;
import org.calx.lab.demo.DemoConfig;
import org.calx.service.method.ApiJson;
import org.calx.service.method.NoParams;
import tools.jackson.databind.JsonNode;

/**
 * A lender and a borrower, who use the public API alone. The lender funds one of the borrower's two requests and leaves the other to visitors.
 * The borrower draws more than its loan-to-value covenant allows, and its machines are too dear to be rented, so it also breaches its cover
 * each month. It cures both with cash.
 */
final class SimulatedCredit implements AutoCloseable {
    private static final long TICK_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long USUAL_DAY_MS = TimeUnit.NANOSECONDS.toMillis(DemoConfig.DEFAULT.dayNs());
    private static final long FIRST_DAY_MS = 10_000;
    private static final int MAX_HURRIED_TICKS = 6;
    private static final BigDecimal CURE = new BigDecimal("10000");

    private final HttpRpc lender;
    private final HttpRpc borrower;
    private final SimulatedCluster cluster;
    private final Thread thread;
    private volatile boolean stopping;
    private boolean isSecuritised;
    private boolean hasUnits;
    private boolean hasHurried;
    private int hurriedTicks;

    SimulatedCredit(String url, Map<String, String> secrets) {
        lender = new HttpRpc(url, FinanceDemo.LENDER, secrets.get(FinanceDemo.LENDER));
        borrower = new HttpRpc(url, FinanceDemo.BORROWER, secrets.get(FinanceDemo.BORROWER));
        cluster = new SimulatedCluster(new AgentClient(borrower), Digests.hex(secrets.get(FinanceDemo.BORROWER)));
        thread = Thread.ofPlatform().name("calx-finance-demo").daemon().start(this::run);
    }

    private void run() {
        for (boolean isSetUp = false; !stopping; LockSupport.parkNanos(TICK_NS)) {
            try {
                if (!isSetUp) {
                    setUp();
                    isSetUp = true;
                }
                cluster.tick();
                hurryToFirstUnits();
                borrower.list("private/finance.get_loans", new NoParams(), LoanView.class).stream()
                        .filter(loan -> loan.state() == LoanState.ACTIVE)
                        .forEach(this::manage);
            } catch (RpcException e) {
                // The gateway has yet to see a service, or a view is behind. Request ids make it safe to start again.
            }
        }
    }

    private void setUp() {
        Info info = lender.call("public/finance.get_info", new NoParams(), Info.class);
        for (Rpc account : List.of(lender, borrower)) {
            call(
                    account,
                    "calx.set_allowance",
                    Map.of("agent_id", info.agentId(), "currency", info.currency(), "amount", 10_000_000));
        }
        for (String fund : FinanceDemo.FUNDS) {
            call(lender, "finance.create_units", new CreateUnits("seed " + fund, fund, new BigDecimal("30000")));
        }
        boolean hasJoined = !call(borrower, "grid.get_fleet", new NoParams())
                .get("clusters")
                .isEmpty();
        cluster.join(
                hasJoined
                        ? ""
                        : call(borrower, "grid.create_join_token", new NoParams())
                                .get("token")
                                .asString(),
                "mesa",
                "US-TEX");
        cluster.offer(
                2, GradeClass.A, BigDecimal.ONE, new Price("H100", new BigDecimal("4.90"), false, Optional.empty(), 0));
        cluster.tick();
        call(borrower, "finance.register_titles", call(borrower, "grid.get_title_statement", new NoParams()));
        call(lender, "finance.fund_loan", new Act("fund", request("first", Optional.of(FinanceDemo.LENDER_ACCOUNT))));
        request("second", Optional.empty());
    }

    /** Units are issued at a settlement. So that visitors find some, a demo at the usual pace runs faster until the first. */
    private void hurryToFirstUnits() {
        if (hasUnits) {
            return;
        }
        boolean isIssued = lender.call("public/finance.get_funds", ApiJson.MAPPER.createObjectNode())
                .valueStream()
                .anyMatch(fund -> fund.path("units").asLong() > 0);
        long dayMs = lender.call("public/calx.get_venue", ApiJson.MAPPER.createObjectNode())
                .at("/demo_clock/day_ms")
                .asLong(0);
        if (!isIssued && !hasHurried && dayMs == USUAL_DAY_MS) {
            call(lender, "calx.set_demo_clock", Map.of("day_ms", FIRST_DAY_MS));
            hasHurried = true;
        } else if (hasHurried && dayMs == FIRST_DAY_MS && (isIssued || ++hurriedTicks > MAX_HURRIED_TICKS)) {
            call(lender, "calx.set_demo_clock", Map.of("day_ms", USUAL_DAY_MS));
        }
        hasUnits = isIssued;
    }

    private long request(String requestId, Optional<Integer> onlyLender) {
        List<Covenant> covenants = List.of(
                new Covenant(Ratio.DSCR, new BigDecimal("1.15"), 1, 1, 10, Consequence.TRAP_CASH),
                new Covenant(Ratio.LTV, new BigDecimal("0.18"), 1, 0, 3, Consequence.TRAP_CASH),
                new Covenant(Ratio.LTV, new BigDecimal("0.80"), 1, 0, 10, Consequence.DEFAULT));
        LoanTerms terms = new LoanTerms(
                "H100",
                8,
                new BigDecimal("80000"),
                new BigDecimal("0.10"),
                36,
                new BigDecimal("0.55"),
                48,
                90,
                2,
                new BigDecimal("0.5"),
                30,
                0,
                BigDecimal.ZERO,
                covenants);
        return call(borrower, "finance.request_loan", new RequestLoan(requestId, terms, onlyLender))
                .get("id")
                .asLong();
    }

    /** It cures only once cash is trapped, so that visitors see every state of a covenant. */
    private void manage(LoanView loan) {
        if (loan.undrawn().signum() > 0) {
            call(borrower, "finance.draw", new ActWith("draw " + loan.id(), loan.id(), loan.undrawn()));
        }
        if (loan.lender().orElseThrow() == FinanceDemo.LENDER_ACCOUNT && !isSecuritised) {
            securitise(loan);
            isSecuritised = true;
        }
        if (loan.covenants().stream().anyMatch(covenant -> covenant.state() == CovenantState.UNCURED)) {
            call(
                    borrower,
                    "finance.cure",
                    new ActWith(
                            "cure " + loan.id() + " " + loan.nextDueS().orElse(0L) + " " + loan.reserve(),
                            loan.id(),
                            CURE));
        }
    }

    private void securitise(LoanView loan) {
        List<Tranche> tranches = List.of(
                new Tranche(new BigDecimal("0.8"), new BigDecimal("0.06")),
                new Tranche(new BigDecimal("0.2"), BigDecimal.ZERO));
        PoolTerms terms = new PoolTerms(tranches, BigDecimal.ZERO, BigDecimal.ZERO, new BigDecimal("0.15"));
        PoolView pool = lender.call(
                "private/finance.create_pool", new CreatePool("pool", List.of(loan.id()), terms), PoolView.class);
        call(
                lender,
                "finance.offer_units",
                new OfferUnits("offer", pool.report().classes().getFirst().symbol(), 64_000, BigDecimal.ONE));
    }

    private static JsonNode call(Rpc account, String method, Object params) {
        return account.call("private/" + method, ApiJson.MAPPER.<JsonNode>valueToTree(params));
    }

    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        lender.close();
        borrower.close();
    }
}
