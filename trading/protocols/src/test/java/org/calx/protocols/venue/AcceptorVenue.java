package org.calx.protocols.venue;

import java.nio.file.Path;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.fix.FixAcceptor;
import org.calx.fix.FixSettings;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;

/** A small venue whose gateway also accepts FIX. */
public final class AcceptorVenue extends SmallVenue {
    public final FixAcceptor acceptor;
    final BinaryServer binary = BinaryServer.open(BinarySettings.local(0));
    final GatewayServer gateway;
    private final ExchangeClient client = exchange.client(GATEWAY, 1);
    private GatewayServer second;

    public AcceptorVenue(Path folder) {
        acceptor = FixAcceptor.open(FixSettings.local(0, folder));
        gateway = GatewayServer.start(
                GatewayConfig.local(0, new MemoryKeyStore().put(KEY, SECRET)),
                client,
                lastEventSequence(),
                GatewayExtension.all(List.of(acceptor, binary)));
        Poll.until("the acceptor is open", acceptor::isOpen);
    }

    /** Starts another gateway, which knows the venue from a state image. @return its web port */
    int startSecondGateway(BinaryServer secondBinary) {
        ExchangeClient late = new SequencedClient(LATE_GATEWAY, 1, exchange, exchange.feed(lastEventSequence()));
        second = GatewayServer.start(
                GatewayConfig.local(0, new MemoryKeyStore().put(KEY, SECRET)), late, 0, secondBinary);
        done(operator.heartbeat());
        Poll.until("the second gateway is ready", second::isReady);
        return second.port();
    }

    @Override
    public void close() {
        if (second != null) {
            second.close();
        }
        gateway.close();
        client.close();
        super.close();
    }
}
