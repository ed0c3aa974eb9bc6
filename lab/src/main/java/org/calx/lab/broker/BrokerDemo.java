package org.calx.lab.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.broker.client.BookView;
import org.calx.broker.core.Input;
import org.calx.broker.money.Amounts;
import org.calx.broker.run.BrokerConfig;
import org.calx.broker.run.RunningBroker;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Crowd;
import org.calx.broker.sim.SimulatedVenue;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.demo.KeyFile;
import org.calx.lab.run.DemoService;

/** A broker that trades the demo's perpetual at the exchange and at a simulated venue, which follows its price. */
public final class BrokerDemo implements DemoService {
    private static final String ACCOUNT = "demo-broker";
    private static final String INSTRUMENT = "H100-PERPETUAL";
    private static final List<String> CLIENTS = List.of("ai-lab", "gpu-cloud");
    private static final long FUNDS_MICROS = 1_000_000 * Amounts.MILLION;
    private static final long TICK_MICROS = 1_000;
    private static final long LEVEL_LOTS = 25;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final String CONFIG = """
            data = data
            http = "127.0.0.1:0"
            operator-secret = "%s"
            instruments.H100-PERPETUAL { units-per-lot = 1, tick = 0.001, margin = 0.50, volume-curve = [1], hedge-limit = 0 }
            venues.calx {
              type = calx, url = "%s", key = demo-broker, secret = "%s"
              latency = 1ms, taker-fee = 0.002, maker-fee = 0.001
              listings.H100-PERPETUAL {}
            }
            venues.simulated {
              type = simulated, prices.H100-PERPETUAL = 2.50
              latency = 40ms, taker-fee = 0.004, maker-fee = -0.0005
              listings.H100-PERPETUAL {}
            }
            clients.ai-lab { secret = "%s", commission-bps = 5, min-commission = 1 }
            clients.gpu-cloud { secret = "%s", commission-bps = 5, min-commission = 1, credit-line = 50000 }
            """;

    private volatile long fairMicros;
    private long nextStepNs;

    @Override
    public String name() {
        return "broker";
    }

    @Override
    public boolean isRegistered() {
        return false;
    }

    @Override
    public int senderId() {
        return 78;
    }

    @Override
    public List<DemoParticipant> participants() {
        return List.of(new DemoParticipant(381, 0, ACCOUNT, FUNDS_MICROS, 0, 0));
    }

    @Override
    public AutoCloseable startParticipants(Context context) {
        Map<String, String> secrets = KeyFile.open(
                context.folder().resolve("clients.properties"),
                Stream.concat(Stream.of(BrokerConfig.OPERATOR), CLIENTS.stream())
                        .toList());
        BrokerConfig config = BrokerConfig.read(writeConfig(context, secrets));
        follow(
                (SimulatedVenue) config.ports().get("simulated"),
                context.settings().market().seed());
        RunningBroker broker = RunningBroker.start(config, context.settings().webPage(), () -> true, () -> {})
                .orElseThrow();
        broker.books(this::onBook);
        broker.request(new Input.Pay(Setup.HOUSE, "USD", 2 * FUNDS_MICROS, "capital"));
        CLIENTS.forEach(client -> broker.request(new Input.Pay(client, "USD", FUNDS_MICROS / 10, "opening deposit")));
        config.ports().keySet().forEach(venue -> broker.request(new Input.Transfer(venue, FUNDS_MICROS, "funding")));
        broker.ended().whenComplete((_, problem) -> {
            if (problem != null) {
                System.err.println("calx: the broker has stopped: " + problem);
            }
        });
        System.err.println(
                "\nA broker routes over this exchange and a simulated venue. Send one large order and watch it split:\n\n    http://127.0.0.1:"
                        + broker.addresses().get("http").port() + "/#key=operator:" + secrets.get(BrokerConfig.OPERATOR)
                        + "\n");
        return broker;
    }

    private static Path writeConfig(Context context, Map<String, String> secrets) {
        Path file = context.folder().resolve("broker.conf");
        try {
            Files.deleteIfExists(file);
            Files.createFile(
                    file,
                    java.nio.file.attribute.PosixFilePermissions.asFileAttribute(
                            java.nio.file.attribute.PosixFilePermissions.fromString("rw-------")));
            return Files.writeString(
                    file,
                    CONFIG.formatted(
                            secrets.get(BrokerConfig.OPERATOR),
                            context.url(),
                            context.secrets().get(ACCOUNT),
                            secrets.get(CLIENTS.getFirst()),
                            secrets.get(CLIENTS.getLast())));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private void onBook(BookView book) {
        long bid = best(book.bids());
        long ask = best(book.asks());
        if (bid > 0 && ask > 0) {
            fairMicros = (bid + ask) / 2;
        }
    }

    private static long best(List<BookView.Level> levels) {
        return levels.stream()
                .filter(level -> level.venue().equals("calx"))
                .mapToLong(BookView.Level::priceMicros)
                .findFirst()
                .orElse(0);
    }

    private void follow(SimulatedVenue venue, long seed) {
        Crowd crowd = new Crowd(venue.book(INSTRUMENT), 2 * TICK_MICROS, LEVEL_LOTS, new SplittableRandom(seed));
        venue.populate(nowNs -> {
            if (fairMicros > 0 && nowNs >= nextStepNs) {
                nextStepNs = nowNs + STEP_NS;
                crowd.step(fairMicros);
                venue.mark(INSTRUMENT, fairMicros);
            }
        });
    }
}
