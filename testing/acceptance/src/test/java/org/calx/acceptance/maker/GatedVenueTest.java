package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.maker.Decision;
import org.calx.maker.QuoteProtection;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.maker.internal.hardware.Hardware;
import org.calx.maker.internal.hardware.OrderGate;
import org.calx.maker.port.Port;
import org.calx.model.Side;
import org.calx.testkit.gateway.GatewayVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maker's port behind the order gate, at a real gateway. The future's mark is 250, so its band of 2 % is 245 to 255. */
class GatedVenueTest {
    private static final int FUTURE = 1;

    private final List<String> notices = new ArrayList<>();
    private TestCounter counter;
    private Port port;
    private Path killFile;

    @BeforeEach
    void open(@TempDir Path folder) {
        killFile = folder.resolve("kill");
        OrderGate.Limits limits = new OrderGate.Limits(4, 200, 1_000, killFile);
        OrderGate gate = new Hardware(Hardware.Engine.TWIN, Optional.of(limits), Duration.ZERO, notices::add)
                .gate()
                .orElseThrow();
        BinaryServer binary = BinaryServer.open(BinarySettings.local(0));
        counter = new TestCounter(new GatewayVenue(config -> config, binary)) {
            @Override
            public Port connect() {
                URI url = Gateway.pack(
                        List.of(URI.create("ws://127.0.0.1:" + venue.gateway.port() + "/ws/api/v2")),
                        List.of(binary.address().toString()));
                return new DeribitVenue.Access(url, GatewayVenue.KEY, GatewayVenue.SECRET)
                        .openBehind(gate, List.of("H100"));
            }

            @Override
            public void hold() {}

            @Override
            public void lose() {}
        };
        port = (Port) counter.connect();
        port.protection().limit(QuoteProtection.usual(10));
        await(() -> port.begin(System.nanoTime()));
        await(() -> port.isReady() && port.takeFutures(0).months().size() == 2);
    }

    @AfterEach
    void close() {
        port.close();
        counter.close();
    }

    private void await(BooleanSupplier condition) {
        PortCounter.until(
                () -> {
                    port.keepAlive(System.nanoTime());
                    notices.addAll(port.notices());
                    return port.poll(System.nanoTime());
                },
                condition);
    }

    private void rest(Side side, long ticks, long lots) {
        port.quote(FUTURE, side, ticks, lots);
        await(() -> port.quoted(FUTURE, side).priceTicks() == ticks && !port.isBusy(FUTURE, side));
    }

    @Test
    void onlyAllowedOrdersReachTheExchange() throws IOException {
        port.take(new Decision.Take(FUTURE, Side.BUY, 251, 9));
        await(() -> port.instrument(FUTURE).holding().lots() == 4 && !port.isBusy(FUTURE, Side.BUY));
        rest(Side.SELL, 255, 4);
        rest(Side.BUY, 246, 4);
        rest(Side.BUY, 245, 3);

        port.quote(FUTURE, Side.BUY, 244, 3);
        await(() -> counter.resting().equals(List.of("SELL 4 at 255"))
                && notices.toString().contains("hardware.gate.band"));

        Files.createFile(killFile);
        port.takeFutures(0);
        await(() -> counter.resting().isEmpty());
        assertThat(counter.taken()).isEqualTo(3);
    }
}
