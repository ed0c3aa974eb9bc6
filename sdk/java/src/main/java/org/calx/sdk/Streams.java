package org.calx.sdk;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** A client's subscriptions. One thread keeps a WebSocket open and signed in, and makes its channels those that are wanted. */
final class Streams {
    private static final System.Logger LOG = System.getLogger(Streams.class.getName());
    private static final long PING_MS = 5_000;
    private static final int CHANNELS_PER_REQUEST = 200;

    private final HttpClient http;
    private final URI gateway;
    private final Credentials credentials;
    private final String scope;
    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private final Map<String, List<Entry>> byChannel = new ConcurrentHashMap<>();
    /** Channels that the gateway has subscribed on this connection. */
    private final Set<String> active = ConcurrentHashMap.newKeySet();
    /** Active channels that are to start again with a snapshot. */
    private final Set<String> stale = ConcurrentHashMap.newKeySet();

    private final Semaphore changed = new Semaphore(0);
    private final Object delivery = new Object();
    private Thread keeper;
    private boolean isClosed;

    private static final class Entry {
        private final String channel;
        private final Listener<JsonNode> listener;
        private final CompletableFuture<Void> accepted = new CompletableFuture<>();
        private boolean isInterrupted;

        Entry(String channel, Listener<JsonNode> listener) {
            this.channel = channel;
            this.listener = listener;
        }
    }

    Streams(HttpClient http, URI gateway, Credentials credentials) {
        this.http = http;
        this.gateway = gateway;
        this.credentials = credentials;
        scope = credentials == null ? "public/" : "private/";
    }

    /** Returns once the gateway has accepted the subscription. */
    Subscription subscribe(String channel, Listener<JsonNode> listener, Duration timeout) {
        Entry entry = new Entry(channel, listener);
        add(entry);
        try {
            entry.accepted.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return () -> remove(entry);
        } catch (ExecutionException e) {
            throw (CalxException) e.getCause();
        } catch (TimeoutException | InterruptedException e) {
            remove(entry);
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new CalxException("cannot subscribe to " + channel + " at " + gateway, e);
        }
    }

    private synchronized void add(Entry entry) {
        if (isClosed) {
            throw new CalxException("the client is closed", null);
        }
        entries.add(entry);
        byChannel
                .computeIfAbsent(entry.channel, unused -> new CopyOnWriteArrayList<>())
                .add(entry);
        if (keeper == null) {
            keeper = new Thread(this::keep, "calx-streams");
            keeper.setDaemon(true);
            keeper.start();
        }
        changed.release();
    }

    private synchronized void remove(Entry entry) {
        if (entries.remove(entry)) {
            byChannel.computeIfPresent(entry.channel, (unused, all) -> all.remove(entry) && all.isEmpty() ? null : all);
            changed.release();
        }
    }

    /** Whether a further listener may find the channel running. */
    boolean has(String channel) {
        return active.contains(channel) || byChannel.containsKey(channel);
    }

    /** Asks for a new snapshot, unless one has been asked for. */
    void resubscribe(String channel) {
        if (active.contains(channel) && stale.add(channel)) {
            changed.release();
        }
    }

    synchronized void close() {
        isClosed = true;
        entries.forEach(entry -> entry.accepted.completeExceptionally(new CalxException("the client is closed", null)));
        entries.forEach(this::remove);
        if (keeper != null) {
            keeper.interrupt();
        }
    }

    private void keep() {
        Backoff backoff = new Backoff();
        try {
            while (connect(backoff)) {
                Thread.sleep(backoff.nextMs());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Serves one connection. @return whether to open another */
    private boolean connect(Backoff backoff) throws InterruptedException {
        Socket socket = new Socket(this::dispatch);
        socket.lost.thenRun(changed::release);
        RejectedException fatal = null;
        try {
            socket.open(http, gateway);
            if (credentials != null) {
                socket.call("public/auth", credentials.login());
            }
            serve(socket, backoff);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the connection was lost", e);
        } catch (RejectedException e) {
            fatal = HttpTransport.isTransient(e) ? null : e;
        } finally {
            socket.close();
            active.clear();
            stale.clear();
        }
        if (fatal != null) {
            end(fatal);
            return false;
        }
        entries.forEach(entry -> deliver(entry, listener -> {
            if (entry.accepted.isDone() && !entry.isInterrupted) {
                entry.isInterrupted = true;
                listener.onLost();
            }
        }));
        return true;
    }

    private void end(RejectedException cause) {
        List<Entry> ended;
        synchronized (this) {
            ended = List.copyOf(entries);
            ended.forEach(this::remove);
            keeper = null;
        }
        for (Entry entry : ended) {
            if (!entry.accepted.completeExceptionally(cause)) {
                deliver(entry, listener -> listener.onEnd(cause));
            }
        }
    }

    private void serve(Socket socket, Backoff backoff) throws IOException, InterruptedException {
        while (!socket.lost.isDone()) {
            changed.drainPermits();
            try {
                unsubscribe(socket);
                subscribeMissing(socket);
            } catch (RejectedException e) {
                if (!HttpTransport.isTransient(e)) {
                    throw e;
                }
            }
            // A service's channels are missing until a restarted gateway has found the service.
            boolean isComplete = active.equals(byChannel.keySet()) && stale.isEmpty();
            if (isComplete) {
                backoff.reset();
            }
            long waitMs = isComplete ? PING_MS : backoff.nextMs();
            if (!socket.lost.isDone() && !changed.tryAcquire(waitMs, TimeUnit.MILLISECONDS) && isComplete) {
                ping(socket);
            }
        }
    }

    private static void ping(Socket socket) throws IOException, InterruptedException {
        try {
            socket.call("public/test", null);
        } catch (RejectedException e) {
            LOG.log(System.Logger.Level.DEBUG, "a rejected ping shows life too", e);
        }
    }

    private void unsubscribe(Socket socket) throws IOException, InterruptedException {
        for (List<String> part : parts(active.stream()
                .filter(channel -> stale.contains(channel) || !byChannel.containsKey(channel))
                .toList())) {
            socket.call(scope + "unsubscribe", Map.of("channels", part));
            part.forEach(active::remove);
        }
        stale.retainAll(active);
    }

    private void subscribeMissing(Socket socket) throws IOException, InterruptedException {
        for (List<String> part : parts(byChannel.keySet().stream()
                .filter(channel -> !active.contains(channel))
                .toList())) {
            try {
                socket.call(scope + "subscribe", Map.of("channels", part))
                        .forEach(channel -> active.add(channel.asString()));
            } catch (RejectedException e) {
                if (HttpTransport.isTransient(e)) {
                    throw e;
                }
                entries.stream()
                        .filter(entry -> part.contains(entry.channel) && !entry.accepted.isDone())
                        .forEach(entry -> {
                            remove(entry);
                            entry.accepted.completeExceptionally(e);
                        });
            }
        }
        for (Entry entry : entries) {
            if (active.contains(entry.channel)) {
                entry.accepted.complete(null);
                announce(entry);
            }
        }
    }

    private static List<List<String>> parts(List<String> channels) {
        List<List<String>> parts = new ArrayList<>();
        for (int from = 0; from < channels.size(); from += CHANNELS_PER_REQUEST) {
            parts.add(channels.subList(from, Math.min(channels.size(), from + CHANNELS_PER_REQUEST)));
        }
        return parts;
    }

    private void dispatch(String channel, JsonNode data) {
        for (Entry entry : byChannel.getOrDefault(channel, List.of())) {
            announce(entry);
            deliver(entry, listener -> listener.onMessage(data));
        }
    }

    private void announce(Entry entry) {
        deliver(entry, listener -> {
            if (entry.isInterrupted) {
                entry.isInterrupted = false;
                listener.onGap();
            }
        });
    }

    private void deliver(Entry entry, Consumer<Listener<JsonNode>> event) {
        deliver(() -> event.accept(entry.listener));
    }

    /** Runs a listener's code while no other does. Its failure must not cost the others their connection. */
    void deliver(Runnable event) {
        synchronized (delivery) {
            try {
                event.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "a listener failed", e);
            }
        }
    }
}
