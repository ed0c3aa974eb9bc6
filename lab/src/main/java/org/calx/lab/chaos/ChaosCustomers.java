package org.calx.lab.chaos;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.state.Digests;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import org.calx.support.Money;
import tools.jackson.databind.JsonNode;

/**
 * Two customers who move money through the services, and repeat each request until it is answered. In every round the buyer rents a
 * simulated GPU from the provider and pays for it, and the provider repays a part of the buyer's loan.
 */
final class ChaosCustomers implements AutoCloseable {
    private static final long PAUSE_NS = Duration.ofSeconds(1).toNanos();
    private static final BigDecimal PRICE = new BigDecimal("3.60");
    private static final long MICROS_PER_S = 1_000;
    private static final int LOAN = 10_000;
    private static final int ALLOWANCE = 1_000_000;

    /** An account with its API key. */
    record Account(int id, String keyId, String secret) {}

    private final Account buyerAccount;
    private final Account providerAccount;
    private final HttpRpc buyer;
    private final HttpRpc provider;
    private final List<LeaseView> leases = new ArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final Thread business;
    private JsonNode gridInfo;
    private JsonNode financeInfo;
    private long clusterId;
    private JsonNode loan;
    private volatile boolean isFinishing;
    private volatile boolean isClosed;
    private volatile String obstacle = "";

    /** Starts them. @param urls of the gateways, with commas between them */
    ChaosCustomers(String urls, Account buyerAccount, Account providerAccount) {
        this.buyerAccount = buyerAccount;
        this.providerAccount = providerAccount;
        buyer = new HttpRpc(urls, buyerAccount.keyId(), buyerAccount.secret());
        provider = new HttpRpc(urls, providerAccount.keyId(), providerAccount.secret());
        business = Thread.ofPlatform().name("calx-customers").daemon().start(this::run);
    }

    private void run() {
        try {
            gridInfo = allow("grid");
            financeInfo = allow("finance");
            offerMachines();
            borrow();
            while (!isFinishing) {
                playRound();
            }
            loan = await(this::loan, now -> repaid(now).compareTo(BigDecimal.valueOf(rounds.get())) >= 0);
        } catch (CancellationException _) {
            loan = null;
        }
    }

    private JsonNode allow(String service) {
        JsonNode info = insist(buyer, "public/" + service + ".get_info", Map.of());
        Map<String, ?> allowance =
                Map.of("agent_id", info.get("agent_id"), "currency", info.get("currency"), "amount", ALLOWANCE);
        insist(buyer, "private/calx.set_allowance", allowance);
        insist(provider, "private/calx.set_allowance", allowance);
        return info;
    }

    private void offerMachines() {
        SimulatedCluster cluster =
                new SimulatedCluster(new AgentClient(provider), Digests.hex(providerAccount.secret()));
        String token = insist(provider, "private/grid.create_join_token", Map.of())
                .get("token")
                .asString();
        clusterId = await(() -> cluster.join(token, "chaos-" + providerAccount.id(), "unknown"), _ -> true);
        await(
                () -> {
                    cluster.offer(
                            1, GradeClass.A, BigDecimal.ONE, new Price("H100", PRICE, false, Optional.of(PRICE), 0));
                    return cluster;
                },
                _ -> true);
        Thread.ofPlatform().name("calx-chaos-agent").daemon().start(() -> {
            for (; !isClosed; LockSupport.parkNanos(PAUSE_NS)) {
                try {
                    cluster.tick();
                } catch (RpcException e) {
                    obstacle = "the provider's agent: " + e.getMessage();
                }
            }
        });
    }

    private void borrow() {
        // A node gets its title only once its agent has reported it.
        await(
                () -> insist(
                        provider,
                        "private/finance.register_titles",
                        insist(provider, "private/grid.get_title_statement", Map.of())),
                titles -> !titles.isEmpty());
        Map<String, ?> terms = Map.of(
                "model",
                "H100",
                "gpus",
                1,
                "commitment",
                LOAN,
                "rate",
                0,
                "months",
                12,
                "running_cost",
                0,
                "covenants",
                List.of());
        loan = insist(
                provider,
                "private/finance.request_loan",
                Map.of("request_id", "loan", "terms", terms, "lender", buyerAccount.id()));
        insist(buyer, "private/finance.fund_loan", Map.of("request_id", "fund", "id", loan.get("id")));
        insist(provider, "private/finance.draw", Map.of("request_id", "draw", "id", loan.get("id"), "amount", LOAN));
    }

    /** Spot has no release fee, so that only its seconds are billed. */
    private void playRound() {
        String requestId = "round-" + rounds.get();
        Map<String, ?> demand = Map.of(
                "request_id",
                requestId,
                "model",
                "H100",
                "gpus",
                1,
                "hours",
                1,
                "tier",
                "spot",
                "provider_id",
                clusterId);
        Map<String, ?> lease =
                Map.of("lease_id", insist(buyer, "private/grid.rent", demand).get("lease_id"));
        insist(provider, "private/finance.repay", Map.of("request_id", requestId, "id", loan.get("id"), "amount", 1));
        leases.add(await(() -> advance(lease), now -> now.state() == LeaseState.SETTLED));
        rounds.incrementAndGet();
    }

    private LeaseView advance(Map<String, ?> id) {
        LeaseView lease = buyer.call("private/grid.get_lease", id, LeaseView.class);
        if (lease.state() == LeaseState.RUNNING && lease.usedS() > 0) {
            return buyer.call("private/grid.release", id, LeaseView.class);
        }
        return lease.state() == LeaseState.ENDED ? buyer.call("private/grid.accept_usage", id, LeaseView.class) : lease;
    }

    private JsonNode loan() {
        return provider.list("private/finance.get_loans", Map.of(), JsonNode.class).stream()
                .filter(each -> each.get("id").equals(loan.get("id")))
                .findFirst()
                .orElseThrow();
    }

    private static BigDecimal repaid(JsonNode loan) {
        return loan.at("/loan/repaid").decimalValue();
    }

    private JsonNode insist(HttpRpc account, String method, Object params) {
        return await(() -> account.call(method, ApiJson.MAPPER.<JsonNode>valueToTree(params)), _ -> true);
    }

    /** @throws CancellationException once closed */
    private <T> T await(Supplier<T> attempt, Predicate<T> isDone) {
        for (; !isClosed; LockSupport.parkNanos(PAUSE_NS)) {
            try {
                T result = attempt.get();
                if (isDone.test(result)) {
                    return result;
                }
                obstacle = "waiting with " + result;
            } catch (RpcException e) {
                obstacle = e.getMessage();
            }
        }
        throw new CancellationException();
    }

    /** How many rounds are complete. Any thread may ask. */
    int rounds() {
        return rounds.get();
    }

    /** What last held them up. Any thread may ask. */
    String obstacle() {
        return obstacle;
    }

    /** Lets the present round be the last. @return whether it is over */
    boolean finish() {
        isFinishing = true;
        return !business.isAlive();
    }

    /** Compares what the services have shown them with what they asked for, and with the ledger. Call it once {@link #finish} is true. */
    void check(HeldCash ledger, Consumer<String> findings) {
        for (LeaseView lease : leases) {
            if (lease.usedS() > lease.endS() - lease.startS()
                    || micros(lease.billed()) != lease.usedS() * MICROS_PER_S) {
                findings.accept("lease %d lasted %d s, and is billed %s for %d s"
                        .formatted(lease.leaseId(), lease.endS() - lease.startS(), lease.billed(), lease.usedS()));
            }
        }
        int grid = gridInfo.get("agent_id").asInt();
        int finance = financeInfo.get("agent_id").asInt();
        long billedMicros =
                leases.stream().mapToLong(lease -> micros(lease.billed())).sum();
        long repaidMicros = micros(BigDecimal.valueOf(rounds.get()));
        compare("rent paid", ledger.paidMicros(grid, buyerAccount.id()), billedMicros, findings);
        compare("rent still held", ledger.heldMicros(grid, buyerAccount.id()), 0, findings);
        compare(
                "the loan paid out",
                ledger.paidMicros(finance, buyerAccount.id()),
                micros(BigDecimal.valueOf(LOAN)),
                findings);
        compare("repayments paid", ledger.paidMicros(finance, providerAccount.id()), repaidMicros, findings);
        compare("repayments shown", micros(repaid(loan)), repaidMicros, findings);
    }

    private static void compare(String subject, long actualMicros, long expectedMicros, Consumer<String> findings) {
        if (actualMicros != expectedMicros) {
            findings.accept(
                    "%s: %s in place of %s".formatted(subject, new Money(actualMicros), new Money(expectedMicros)));
        }
    }

    private static long micros(BigDecimal amount) {
        return amount.multiply(BigDecimal.valueOf(Currency.MICROS)).longValueExact();
    }

    @Override
    public void close() {
        isClosed = true;
        buyer.close();
        provider.close();
    }
}
