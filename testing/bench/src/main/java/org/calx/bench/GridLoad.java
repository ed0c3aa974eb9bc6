package org.calx.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.InProcessExchange;
import org.calx.grid.GridProvider;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.api.Trading.GetBookTrades;
import org.calx.grid.api.Trading.OrderTerms;
import org.calx.grid.api.Trading.PlaceBuy;
import org.calx.grid.api.Trading.PlaceSell;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Digests;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.service.Connection;
import org.calx.service.Service;
import org.calx.service.ServiceConfig;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import tools.jackson.databind.JsonNode;

/** The compute market beside an exchange, on one thread and a virtual clock. It adds up the time that the service takes. */
final class GridLoad implements AutoCloseable {
    private static final int OPERATOR = 1;
    private static final int GATEWAY = 2;
    private static final int SENDER = 3;
    private static final int ACCOUNTS = 100;
    private static final long FUNDS_MICROS = 100_000_000 * Currency.MICROS;
    private static final long START_S = 1_800_000_000;
    private static final int RENTS_PER_CYCLE = 200;

    private final InProcessExchange exchange = new InProcessExchange();
    private ServiceApi api;
    private Path file;
    private Store store;
    private ServiceRuntime runtime;
    private Service service;
    private long nowS = START_S;
    private long cycleNs;
    private long busyNs;

    GridLoad(Path folder) throws IOException {
        openVenue();
        start(folder.resolve("grid.db"));
    }

    /** Stops the service, moves its store to another folder, and starts a new service that reads it. */
    void restartIn(Path folder) throws IOException {
        close();
        Path moved = Files.move(file, folder.resolve(file.getFileName()));
        try (FileChannel channel = FileChannel.open(moved, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        start(moved);
        work();
    }

    private void start(Path storeFile) throws IOException {
        file = storeFile;
        api = new ServiceApi("grid");
        GridProvider provider = new GridProvider(() -> Instant.ofEpochSecond(nowS));
        store = Store.sqlite(file);
        store.migrate(provider.name(), provider.migrations());
        runtime = new ServiceRuntime(
                Connection.of(exchange, exchange::feed), SENDER, null, ServiceConfig.DEFAULT_TIMING, provider.detail());
        service = provider.create(
                runtime,
                api,
                ConfigFile.read(Files.writeString(file.resolveSibling("grid.conf"), ""), provider.configKeys()));
        runtime.start(service, store);
        while (!runtime.isWorking()) {
            cycleNs += TimeUnit.MILLISECONDS.toNanos(50);
            runtime.doWork(cycleNs);
        }
    }

    private void openVenue() {
        ExchangeClient operator = exchange.client(OPERATOR, 1);
        ExchangeClient gateway = exchange.client(GATEWAY, 1);
        await(operator, operator.openVenue(VenueLimits.defaults()));
        IntStream.rangeClosed(2, ProtocolVersion.newest().number())
                .forEach(version -> await(operator, operator.setProtocolVersion(version)));
        await(operator, operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        await(operator, operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        for (int account = 1; account <= ACCOUNTS; account++) {
            await(operator, operator.openAccount(account, "account " + account));
            await(operator, operator.deposit(account, Currency.USD, FUNDS_MICROS));
            await(gateway, gateway.setAllowance(account, SENDER, FUNDS_MICROS, Currency.USD));
        }
    }

    private static void await(ExchangeClient client, CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            client.poll();
        }
        if (!command.join().accepted()) {
            throw new IllegalStateException(
                    "the exchange rejected the setup: " + command.join().reason());
        }
    }

    /** Joins a cluster with a region and a price of its own. */
    SimulatedCluster cluster(int number, int nodes) {
        SimulatedCluster cluster =
                new SimulatedCluster(new AgentClient(as(Caller.ANONYMOUS)), Digests.hex("cluster " + number));
        cluster.join(
                as(account(number))
                        .call("private/grid.create_join_token", new NoParams(), JoinToken.class)
                        .token(),
                "cluster-" + number,
                "R" + number);
        cluster.offer(
                nodes,
                GradeClass.A,
                BigDecimal.ONE,
                new Price("H100", BigDecimal.valueOf(200 + number, 2), false, Optional.empty(), 0));
        cluster.tick();
        return cluster;
    }

    /** Rents one node of a cluster for an hour. */
    void rent(int number, int cluster, int hour) {
        Demand demand = new Demand(
                "H100",
                8,
                BigDecimal.ONE,
                Optional.empty(),
                Tier.STANDARD,
                Optional.of(START_S + hour * Amounts.HOUR_S),
                GradeClass.C,
                Optional.of("R" + cluster),
                0);
        as(account(number + 1)).call("private/grid.rent", new Rent("" + number, demand), JsonNode.class);
        if (number % RENTS_PER_CYCLE == 0) {
            work();
        }
    }

    /** Starts a job on one GPU of a cluster, whose lease renews. */
    void startWorkload(int number, int cluster) {
        Rpc buyer = as(account(number));
        Map<String, Object> resources = Map.of("model", "H100", "gpus", 1, "hours", 1, "region", "R" + cluster);
        JsonNode job = buyer.call(
                "private/grid.submit_job",
                Map.of("request_id", "job " + number, "name", "bench", "command", "train", "resources", resources),
                JsonNode.class);
        buyer.call(
                "private/grid.set_renewal", Map.of("lease_id", job.get("lease_id"), "budget", 1_000), JsonNode.class);
        if (number % RENTS_PER_CYCLE == 0) {
            work();
        }
    }

    /** Rents GPUs of any cluster for a day, and waits until they are paid for. */
    void rentDay(int number, int gpus, int daysAhead) {
        Demand demand = Demand.of("H100", gpus, BigDecimal.valueOf(24), Tier.STANDARD)
                .from(nowS + TimeUnit.DAYS.toSeconds(daysAhead));
        as(account(number)).call("private/grid.rent", new Rent("day " + number, demand), JsonNode.class);
        work();
    }

    /** Offers nodes of a cluster for an hour, from the cluster's account. */
    void sell(String requestId, int cluster, int nodes, int hour, int priceCents) {
        as(account(cluster))
                .call(
                        "private/grid.sell",
                        new PlaceSell(
                                requestId,
                                Optional.empty(),
                                Optional.of(cluster + 1L),
                                Optional.of("H100"),
                                terms(nodes, hour, priceCents)),
                        JsonNode.class);
    }

    /** Bids for nodes of any cluster for an hour. The bid enters the book in the next {@link #work}. */
    void buy(String requestId, int buyer, int nodes, int hour, int priceCents) {
        as(account(buyer))
                .call(
                        "private/grid.buy",
                        new PlaceBuy(
                                requestId,
                                "H100",
                                terms(nodes, hour, priceCents),
                                GradeClass.C,
                                Optional.empty(),
                                false),
                        JsonNode.class);
    }

    private static OrderTerms terms(int nodes, int hour, int priceCents) {
        return new OrderTerms(
                8 * nodes,
                Optional.empty(),
                START_S + (1 + hour) * Amounts.HOUR_S,
                1,
                BigDecimal.valueOf(priceCents, 2),
                Optional.empty(),
                false);
    }

    /** Runs an action whenever a trade has been stored and is published. */
    void onTrade(Runnable action) {
        api.listen(message -> {
            if (message.channel().startsWith("grid.trades.")) {
                action.run();
            }
        });
    }

    /** The number of the book's latest trade. */
    long trades() {
        return as(Caller.ANONYMOUS)
                .list(
                        "public/grid.get_book_trades",
                        new GetBookTrades(Optional.empty(), Optional.empty(), Optional.empty(), 1),
                        JsonNode.class)
                .stream()
                .mapToLong(trade -> trade.get("trade_id").asLong())
                .sum();
    }

    int openOrders() {
        return (Integer) service.status(cycleNs).get("openOrders");
    }

    /** Asks every cluster for a quote. */
    void quote(int gpus, int hours, int hoursAhead) {
        try {
            as(Caller.ANONYMOUS)
                    .call(
                            "public/grid.get_quote",
                            Demand.of("H100", gpus, BigDecimal.valueOf(hours), Tier.STANDARD)
                                    .from(nowS + hoursAhead * Amounts.HOUR_S),
                            JsonNode.class);
        } catch (ApiException e) {
            if (e.error() != GridErrors.NO_CAPACITY) {
                throw e;
            }
        }
    }

    private static Caller account(int number) {
        return Caller.account(1 + number % ACCOUNTS, "bench");
    }

    private Rpc as(Caller caller) {
        return (method, params) -> {
            byte[] request = ApiJson.MAPPER.writeValueAsBytes(params);
            long startNs = System.nanoTime();
            byte[] reply;
            try {
                reply = ApiJson.MAPPER.writeValueAsBytes(api.call(method, caller, ApiJson.MAPPER.readTree(request)));
            } finally {
                busyNs += System.nanoTime() - startNs;
            }
            return ApiJson.MAPPER.readTree(reply);
        };
    }

    void passSecond() {
        nowS++;
        work();
    }

    /** Runs the service until it is idle. */
    void work() {
        long startNs = System.nanoTime();
        int idle = 0;
        while (idle < 2) {
            idle = runtime.doWork(cycleNs) == 0 ? idle + 1 : 0;
        }
        busyNs += System.nanoTime() - startNs;
    }

    long busyNs() {
        return busyNs;
    }

    int openLeases() {
        return (Integer) service.status(cycleNs).get("openLeases");
    }

    @Override
    public void close() {
        runtime.close();
        store.close();
    }
}
