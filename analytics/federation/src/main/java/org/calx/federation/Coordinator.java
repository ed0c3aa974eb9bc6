package org.calx.federation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Relays the messages of one round. A provider posts its message and gets all messages of that step as the response, once every provider
 * has posted or the timeout has passed. It holds no key and no secret.
 */
public final class Coordinator implements AutoCloseable {
    static final String PATH = "/federation/v1";

    /** More than the largest message of the largest plan. */
    static final int MAX_MESSAGE_BYTES = 256 << 10;

    private static final int CLOSE_SECONDS = 10;

    private final Transcript transcript;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Message> posted = new TreeMap<>();
    private final Map<Step, byte[]> responses = new EnumMap<>(Step.class);
    private String failure;

    /** Starts listening. */
    public Coordinator(Plan plan, InetSocketAddress address) throws IOException {
        transcript = new Transcript(plan);
        server = HttpServer.create(address, 0);
        server.createContext(PATH, this::handle);
        server.setExecutor(threads);
        server.start();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /**
     * Runs the round to its end.
     *
     * @param joinTimeout how long providers may take to join
     * @param stepTimeout how long they may take for each later step
     * @param log takes a line for each step
     * @throws RoundFailure if too few providers are left
     */
    public synchronized Transcript run(Duration joinTimeout, Duration stepTimeout, Consumer<String> log)
            throws InterruptedException {
        while (!transcript.isComplete()) {
            Step step = transcript.step();
            List<String> expected = transcript.expected();
            long endNs = System.nanoTime() + (step == Step.KEYS ? joinTimeout : stepTimeout).toNanos();
            while (posted.size() < expected.size() && endNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
            }
            List<String> missing =
                    expected.stream().filter(name -> !posted.containsKey(name)).toList();
            log.accept(step + ": " + posted.size() + " providers"
                    + (missing.isEmpty() ? "" : ", without " + String.join(", ", missing)));
            try {
                transcript.add(posted.values());
                responses.put(step, JsonMapper.shared().writeValueAsBytes(posted.values()));
                posted.clear();
            } catch (RoundFailure e) {
                failure = e.getMessage();
                throw e;
            } finally {
                notifyAll();
            }
        }
        return transcript;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            int status = 200;
            byte[] body;
            try {
                byte[] request = exchange.getRequestBody().readNBytes(MAX_MESSAGE_BYTES);
                body = post(JsonMapper.shared().readValue(request, Message.class));
            } catch (JacksonException _) {
                status = 400;
                body = "the request is not a federation message".getBytes(StandardCharsets.UTF_8);
            } catch (RoundFailure e) {
                status = 409;
                body = e.getMessage().getBytes(StandardCharsets.UTF_8);
            }
            exchange.getResponseHeaders().set("Content-Type", status == 200 ? "application/json" : "text/plain");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte[] post(Message message) throws InterruptedException {
        transcript.check(message);
        // A provider that restarts before the first step has closed comes with new keys.
        Message before = posted.get(message.provider());
        if (before != null && message.step() != Step.KEYS && !Arrays.equals(before.payload(), message.payload())) {
            throw new RoundFailure(message.provider() + " has already sent another message in this step");
        }
        posted.put(message.provider(), message);
        notifyAll();
        while (!responses.containsKey(message.step())) {
            if (failure != null) {
                throw new RoundFailure(failure);
            }
            wait();
        }
        return responses.get(message.step());
    }

    /** Lets the last responses leave, and stops. */
    @Override
    public void close() {
        synchronized (this) {
            failure = failure == null ? "the coordinator has stopped" : failure;
            notifyAll();
        }
        server.stop(CLOSE_SECONDS);
        threads.shutdownNow();
    }
}
