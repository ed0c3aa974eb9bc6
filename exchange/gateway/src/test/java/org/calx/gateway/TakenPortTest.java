package org.calx.gateway;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;

class TakenPortTest extends SmallVenue {
    @Test
    void aGatewayThatCannotListenDoesNotStart() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            GatewayConfig config = GatewayConfig.local(taken.getLocalPort(), new MemoryKeyStore());

            assertThatThrownBy(() -> GatewayServer.start(config, operator))
                    .hasRootCauseInstanceOf(BindException.class)
                    .hasMessageContaining(":" + taken.getLocalPort());
        }
    }
}
