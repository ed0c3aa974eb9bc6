package org.calx.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.calx.api.client.ExchangeClient;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.model.SenderRole;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.Test;

class ReplacedGatewayTest {
    private static final int SENDER = 5;

    @Test
    void aGatewayFailsOnceAnotherProcessUsesItsSenderThoughNoCustomerHasSentAnything() {
        ClockedVenue venue = new ClockedVenue(Instant.parse("2026-12-22T12:00:00Z"), LocalDate.of(2026, 12, 22));
        venue.done(venue.operator.registerSender(SENDER, SenderRole.GATEWAY, 0));
        try (ExchangeClient client = venue.exchange.client(SENDER, 1);
                GatewayServer gateway = GatewayServer.start(GatewayConfig.local(0, new MemoryKeyStore()), client)) {
            venue.exchange.client(SENDER, 2).heartbeat();
            assertThat(gateway.failure())
                    .succeedsWithin(Duration.ofMinutes(2))
                    .asString()
                    .contains("another process sends as its sender");
        }
    }
}
