package org.calx.app.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.margin.ScenarioArray;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.supervision.audit.internal.Sha256Batch;

/**
 * Trades on a throwaway exchange in memory, so that Java has loaded and compiled an order's path before the first customer takes it. It
 * shares only code with the venue: no log, file, key or metric.
 */
public final class WarmUp {
    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());

    /** Java compiles a method after 200 calls. */
    private static final int ROUNDS = 120;

    private static final int CALLS_UNTIL_OPTIMISED = 100_000;
    private static final int MAX_FIELD_BYTES = 70;
    private static final int FIELDS_PER_BATCH = 1_000;

    private static final int OPERATOR = 1;
    private static final int GATEWAY = 2;
    private static final List<String> TRADERS = List.of("buyer", "seller");
    private static final String SYMBOL = "H100-31DEC26";
    private static final int FIRST_DAY = (int) LocalDate.of(2026, 12, 1).toEpochDay();
    private static final int LAST_DAY = (int) LocalDate.of(2026, 12, 31).toEpochDay();
    private static final long PRICE_MICROS = 2_500_000;

    private final InProcessExchange exchange = new InProcessExchange();
    private final ExchangeClient operator = exchange.client(OPERATOR, 1);

    private WarmUp() {}

    /**
     * Begins on a thread of its own.
     *
     * @return the number of trades; 0 after a failure, since the venue then only starts cold
     */
    public static CompletableFuture<Integer> start() {
        return CompletableFuture.supplyAsync(
                        () -> new WarmUp().run(),
                        task -> Environment.start(
                                Thread.ofPlatform().daemon().name("warm-up").unstarted(task)))
                .exceptionally(failure -> {
                    LOG.log(System.Logger.Level.DEBUG, "the warm-up failed", failure);
                    return 0;
                });
    }

    private int run() {
        compileAuditPrimitives();
        openMarket();
        String secret = Environment.randomUuid().toString();
        MemoryKeyStore keys = new MemoryKeyStore();
        for (int account = 1; account <= TRADERS.size(); account++) {
            String name = TRADERS.get(account - 1);
            await(operator.openAccount(account, name));
            await(operator.deposit(account, Currency.USD, 100_000_000 * Currency.MICROS));
            await(operator.registerApiKey(new ApiKey(name, account, ApiKey.READ | ApiKey.TRADE)));
            keys.put(name, secret);
        }
        try (operator;
                ExchangeClient client = exchange.client(GATEWAY, 1);
                GatewayServer gateway =
                        GatewayServer.start(GatewayConfig.local(0, keys), client, exchange.lastEventSequence())) {
            while (gateway.isRunning() && !gateway.isReady()) {
                Waits.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            return trade(gateway.port(), secret);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Only optimised code uses the processor's vector, SHA and AES instructions. Without them, the audit log costs more than the rest of an order. */
    private static void compileAuditPrimitives() {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            byte[] block = hash.digest();
            Cipher salts = Cipher.getInstance("AES/CTR/NoPadding");
            salts.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(block, "AES"));
            Sha256Batch batch = new Sha256Batch(hash);
            for (int call = 0; call < CALLS_UNTIL_OPTIMISED; call++) {
                hash.digest(salts.update(block));
                batch.add(call % MAX_FIELD_BYTES, 0);
                if (call % FIELDS_PER_BATCH == 0) {
                    batch.hashInto(block);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int trade(int port, String secret) throws IOException {
        try (TrainingSocket first = new TrainingSocket(port, TRADERS.getFirst(), secret);
                TrainingSocket second = new TrainingSocket(port, TRADERS.getLast(), secret)) {
            return TrainingOrders.trade(List.of(first, second), SYMBOL, ROUNDS);
        }
    }

    private void openMarket() {
        await(operator.openVenue(new VenueLimits(16, 16, 4_096, 1_000, 1_000, 4_096, 64)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            await(operator.setProtocolVersion(version));
        }
        await(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        await(operator.defineMarket(new MarketSpec(1, "COMPUTE", FIRST_DAY)));
        await(operator.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        await(operator.setProductParameters(new ProductParameters(
                1, 750_000, 1_500_000, 400_000, 50, 20, 500, 1_000, 0, 10, 10, TimeUnit.HOURS.toNanos(1))));
        await(operator.listInstrument(
                new InstrumentSpec(1, SYMBOL, 1, FIRST_DAY, LAST_DAY, LAST_DAY, 730, PRICE_MICROS)));
        await(operator.setMark(1, PRICE_MICROS));
        await(operator.setRiskArray(1, 1, ScenarioArray.ofFuture(300 * Currency.MICROS)));
        await(operator.setMarketPhase(1, FIRST_DAY, MarketPhase.OPEN));
    }

    private void await(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
    }
}
