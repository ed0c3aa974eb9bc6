package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.calx.api.client.ExchangeClient;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.sdk.CalxClient;
import org.calx.sdk.Credentials;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;

class StartingGatewayTest extends SmallVenue {
    @Test
    void noKeyIsJudgedBeforeTheHistoryIsRead() {
        long recorded = exchange.lastEventSequence() + 100;
        GatewayConfig config = GatewayConfig.local(0, new MemoryKeyStore().put(KEY, SECRET));
        try (SmallVenue _ = this;
                ExchangeClient client = exchange.client(GATEWAY, 1);
                GatewayServer gateway = GatewayServer.start(config, client, recorded);
                CalxClient trader = CalxClient.builder("http://127.0.0.1:" + gateway.port())
                        .credentials(Credentials.secret(KEY, SECRET))
                        .retryFor(Duration.ZERO)
                        .build()) {
            assertThatThrownBy(trader::openOrders).hasStackTraceContaining("still reading the keys");

            while (exchange.lastEventSequence() < recorded) {
                done(operator.heartbeat());
            }
            Poll.until("the gateway is ready", gateway::isReady);
            assertThat(trader.openOrders()).isEmpty();
        }
    }
}
