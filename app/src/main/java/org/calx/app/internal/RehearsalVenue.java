package org.calx.app.internal;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.calx.api.internal.env.Waits;
import org.calx.app.ExitCode;
import org.calx.app.InProcess;
import org.calx.app.UserError;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.model.Currency;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A running venue as its operator and its customers reach it: through the command line and the API. */
final class RehearsalVenue implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String DEPOSIT = "5000000";

    private final Path folder;
    private final String url;
    private final ToIntFunction<String[]> calx;
    private final CountDownLatch stop;
    private final List<Customer> customers = new ArrayList<>();

    /** An account with its API key. */
    record Customer(int accountId, String clientId, String secret, HttpRpc rpc) {
        JsonNode call(String method, Map<String, ?> params) {
            return rpc.call(method, params, JsonNode.class);
        }
    }

    /** @param stop ends every wait with a {@link CancellationException} */
    RehearsalVenue(Path folder, String url, ToIntFunction<String[]> calx, CountDownLatch stop) {
        this.folder = folder;
        this.url = url;
        this.calx = calx;
        this.stop = stop;
    }

    Customer open(String name, Currency currency) {
        int id = operate("account", "open", "--name", name).get("account").asInt();
        operate("deposit", "--account", id, "--amount", DEPOSIT, "--currency", currency);
        JsonNode key = operate("key", "create", "--account", id, "--scopes", "read,trade,provider");
        String clientId = key.get("client_id").asString();
        String secret = key.get("client_secret").asString();
        customers.add(new Customer(id, clientId, secret, new HttpRpc(url, clientId, secret)));
        return customers.getLast();
    }

    /** Moves the clock forward, unless it is past that time. */
    void advanceTo(Instant time) {
        if (Instant.parse(operate("clock").get("venueTime").asString())
                .plusSeconds(TIMEOUT.toSeconds())
                .isBefore(time)) {
            operate("clock", "--set", time);
        }
    }

    private JsonNode operate(Object... words) {
        String[] arguments = Stream.of(Stream.of("operate"), Stream.of(words), Stream.of("--json", "--dir", folder))
                .flatMap(part -> part)
                .map(Object::toString)
                .toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code = InProcess.start("calx-operate", out, System.err, () -> calx.applyAsInt(arguments))
                .exit()
                .join();
        pause(Duration.ZERO);
        if (code != ExitCode.OK) {
            throw new UserError(code, "the demo stops, because calx " + String.join(" ", arguments) + " failed");
        }
        return JsonMapper.shared().readTree(out.toString(StandardCharsets.UTF_8));
    }

    /** Repeats an attempt until it gives something. Rejections count as not yet, since services follow the exchange with a delay. */
    <T> T await(String what, Supplier<Optional<T>> attempt) {
        String last = "";
        for (long endNs = System.nanoTime() + TIMEOUT.toNanos(); System.nanoTime() - endNs < 0; pause(POLL)) {
            try {
                Optional<T> result = attempt.get();
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (RpcException e) {
                last = ": " + e.getMessage();
            }
        }
        throw new UserError(
                ExitCode.FAILED, "the demo waited in vain for " + what + last + "; see " + folder.resolve("log"));
    }

    /** Repeats a call that is safe to repeat until it is accepted. */
    JsonNode insist(Customer customer, String method, Object params) {
        return await(method, () -> Optional.of(customer.rpc.call(method, params, JsonNode.class)));
    }

    void pause(Duration time) {
        if (!Waits.pauseUnless(stop, time)) {
            throw new CancellationException();
        }
    }

    @Override
    public void close() {
        customers.forEach(customer -> customer.rpc.close());
    }
}
