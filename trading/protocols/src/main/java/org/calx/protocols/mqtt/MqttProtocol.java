package org.calx.protocols.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.broker.client.BookView;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.ClientProtocol;
import org.calx.protocols.client.Listener;
import org.calx.protocols.client.Views;
import org.calx.protocols.client.Worker;

/** The protocol {@code mqtt}: each aggregated book as a retained snapshot in {@code calx/book/INSTRUMENT}. */
public final class MqttProtocol implements ClientProtocol {
    /** @param expiresNs by {@link System#nanoTime} */
    record Snapshot(byte[] json, long expiresNs) {}

    @Override
    public String name() {
        return "mqtt";
    }

    @Override
    public Set<String> configKeys() {
        return Set.of("address", "expiry");
    }

    @Override
    public AutoCloseable start(
            ClientPort broker, ConfigFile config, String section, Path folder, Map<String, HostPort> addresses) {
        Duration expiry =
                config.duration(section + ".expiry", Duration.ofSeconds(2), Duration.ofDays(1), Duration.ofSeconds(30));
        Map<String, Snapshot> retained = new ConcurrentHashMap<>();
        Set<Subscriber> subscribers = ConcurrentHashMap.newKeySet();
        Listener listener = new Listener(section, Listener.address(config, section, false), (socket, onGreeted) -> {
            Subscriber subscriber = new Subscriber(socket, retained);
            subscribers.add(subscriber);
            try {
                subscriber.serve(onGreeted);
            } finally {
                subscribers.remove(subscriber);
            }
        });
        addresses.put(name(), listener.address());
        Worker publisher = new Worker(
                section,
                () -> follow(broker, expiry, book -> {
                    String topic = "calx/book/" + book.instrument().replaceAll("[+#]", "_");
                    retained.put(
                            topic,
                            new Snapshot(
                                    Views.book(book).toString().getBytes(UTF_8), System.nanoTime() + expiry.toNanos()));
                    subscribers.forEach(subscriber -> subscriber.onChange(topic));
                }));
        return () -> {
            publisher.close();
            listener.close();
        };
    }

    /** Subscribes again at half the expiry: the broker then repeats its quiet books, and only a broker that has stopped lets them expire. */
    private static void follow(ClientPort broker, Duration expiry, Consumer<BookView> publish)
            throws InterruptedException {
        Map<String, BookView> newest = new ConcurrentHashMap<>();
        Semaphore changed = new Semaphore(0);
        while (true) {
            long endNs = System.nanoTime() + expiry.toNanos() / 2;
            try (ClientPort.Subscription _ = broker.books(book -> {
                newest.put(book.instrument(), book);
                changed.release();
            })) {
                while (endNs - System.nanoTime() > 0
                        && changed.tryAcquire(endNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    changed.drainPermits();
                    newest.keySet().forEach(instrument -> publish.accept(newest.remove(instrument)));
                }
            }
        }
    }
}
