package org.calx.acceptance.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;
import org.calx.model.Side;
import org.calx.protocols.venue.XchangeVenues;
import org.calx.testkit.gateway.GatewayVenue;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** XChange's own Deribit adapter, loaded from a folder, trades at a gateway whose best asks are 10 at 2.51 and 11 at 2.52. */
@Timeout(90)
class XchangeVenueTest {
    private static final String SYMBOL = "H100/USD/31DEC26";

    private final List<Object> heard = new CopyOnWriteArrayList<>();

    @Test
    void tradesCancelsAndReconcilesAfterARestart(@TempDir Path folder) throws IOException {
        Path jars = Files.createDirectory(folder.resolve("jars"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        Stream.of(classPath.split(File.pathSeparator))
                                .filter(entry -> entry.endsWith(".jar"))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(jars.resolve("all.jar")), manifest).close();
        Files.writeString(folder.resolve("markets.json"), "{\"currency_pairs\": {}, \"currencies\": {}}");
        try (GatewayVenue venue = new GatewayVenue()) {
            ConfigFile config = ConfigFile.readWithAnyKeys(Files.writeString(
                    folder.resolve("v.conf"), """
                    v { libraries = jars, exchange = org.knowm.xchange.deribit.v2.DeribitExchange, metadata = markets.json
                        url = "%s", key = %s, secret = %s, poll = 200ms, status-from-history = true }
                    """.formatted(venue.url(), GatewayVenue.KEY, GatewayVenue.SECRET)));
            long nowNs = System.currentTimeMillis() * 1_000_000;
            ChildOrder swept = new ChildOrder(
                    1, SYMBOL, Side.BUY, 25, 2_510_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL, 0, 0, "", nowNs);
            ChildOrder resting =
                    new ChildOrder(2, SYMBOL, Side.BUY, 3, 2_400_000, ChildOrder.Type.LIMIT, 0, 0, "", nowNs);
            try (VenuePort port = open(config, folder)) {
                assertThat(await(VenueBook.class).asks())
                        .startsWith(new VenueBook.Level(2_510_000, 10), new VenueBook.Level(2_520_000, 11));
                port.send(swept);
                port.send(resting);
                Poll.until(
                        "the rest of the first is cancelled",
                        () -> heard.contains(new ChildReport(1, ChildReport.Status.DONE, 10, "")));
                Poll.until(
                        "the second rests",
                        () -> heard.contains(new ChildReport(2, ChildReport.Status.WORKING, 0, "")));
            }
            VenueFill fill = await(VenueFill.class);
            assertThat(List.of(fill.lots(), fill.priceMicros())).containsExactly(10L, 2_510_000L);

            heard.clear();
            try (VenuePort port = open(config, folder)) {
                await(VenueBook.class);
                port.reconcile(1, List.of(swept, resting));
                assertThat(await(VenueState.class).fills()).containsExactly(fill);
                port.cancel(resting);
                Poll.until(
                        "the second is cancelled",
                        () -> heard.contains(new ChildReport(2, ChildReport.Status.DONE, 0, "")));
            }
        }
    }

    private VenuePort open(ConfigFile config, Path folder) {
        VenuePort port = new XchangeVenues().create(config, "v", folder.resolve("port"));
        port.start(Set.of(SYMBOL), (VenueListener) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {VenueListener.class},
                (_, _, arguments) -> arguments != null && heard.addAll(List.of(arguments))));
        return port;
    }

    private <T> T await(Class<T> type) {
        Poll.until(
                "a " + type.getSimpleName() + " arrives", () -> heard.stream().anyMatch(type::isInstance));
        return heard.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }
}
