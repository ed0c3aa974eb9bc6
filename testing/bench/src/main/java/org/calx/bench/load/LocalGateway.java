package org.calx.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/** A gateway with default rate limits, and its exchange in the same process. Each user has an account and a key. */
public final class LocalGateway implements AutoCloseable {
    static final String SYMBOL = "H100-1";

    private final InProcessExchange exchange = new InProcessExchange();
    private final ExchangeClient operator = exchange.client(LargeVenue.OPERATOR, 1);
    private final ExchangeClient client;
    private final GatewayServer gateway;
    private volatile boolean stalled;
    private int changes;

    LocalGateway(int users) throws InterruptedException {
        MemoryKeyStore keys = new MemoryKeyStore();
        done(operator.openVenue(new VenueLimits(users + 1, 4, 4_096, 1_000, 1_000, 4_096, 16)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            done(operator.setProtocolVersion(version));
        }
        done(operator.registerSender(LargeVenue.GATEWAY, SenderRole.GATEWAY, 0));
        LargeVenue.define(operator, this::done, 1, "H100", 1, 1);
        for (int user = 1; user <= users + 1; user++) {
            done(operator.openAccount(user, "account " + user));
            done(operator.deposit(user, Currency.USD, 1_000_000_000_000L));
            done(operator.registerApiKey(new ApiKey(LargeVenue.key(user), user, ApiKey.READ | ApiKey.TRADE)));
            keys.put(LargeVenue.key(user), LargeVenue.key(user));
        }
        client = new SequencedClient(
                LargeVenue.GATEWAY,
                1,
                (buffer, offset, length) -> !stalled && exchange.offer(buffer, offset, length),
                exchange.feed(0));
        GatewayConfig config = GatewayConfig.local(0, keys);
        // Half of the places are all that one address may take.
        config = config.withLimits(config.limits().withMaxConnections(2 * users + 2));
        gateway = GatewayServer.start(config, client, exchange.lastEventSequence());
        while (!gateway.isReady()) {
            Thread.sleep(10);
        }
    }

    /**
     * Prints its port, and answers each line of its input: {@code book} and {@code mark} change one, {@code native} gets the resident bytes
     * that are no file and no shared memory, and {@code heap} the live bytes.
     *
     * @param args the number of users
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        int users = Integer.parseInt(args[0]);
        try (LocalGateway local = new LocalGateway(users)) {
            System.out.println(local.port());
            Servers.answer(line -> "native".equals(line) ? anonymousBytes() : local.change(line, users + 1));
        }
    }

    private String change(String what, int accountId) {
        changes++;
        done(
                "book".equals(what)
                        ? operator.submitOrder(OrderRequest.limit(accountId, 1, Side.BUY, 240, 1))
                        : operator.setMark(1, LargeVenue.MARK_MICROS + 1_000L * (changes % 10)));
        return "done";
    }

    /** Needs Linux. ZGC's heap is shared memory, so it is not counted. */
    private static String anonymousBytes() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("RssAnon:"))
                    .map(line -> Long.toString(1_024 * Long.parseLong(line.replaceAll("\\D", ""))))
                    .findFirst()
                    .orElse("0");
        } catch (IOException e) {
            return "0";
        }
    }

    int port() {
        return gateway.port();
    }

    /** Stops the exchange taking commands, and fills the gateway's queue until it sheds orders. */
    void overload() {
        stalled = true;
        while (client.unanswered() <= ExchangeClient.MAX_UNANSWERED / 2) {
            client.massCancel(1, 0);
        }
    }

    private void done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        if (!command.join().accepted()) {
            throw new IllegalStateException(
                    "a command was rejected: " + command.join().reason());
        }
    }

    @Override
    public void close() {
        stalled = false;
        gateway.close();
        client.close();
    }
}
