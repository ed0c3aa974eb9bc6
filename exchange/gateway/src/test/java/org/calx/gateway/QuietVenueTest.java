package org.calx.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.Test;

class QuietVenueTest {
    private static final int SENDER = 5;

    /** Their image takes hundreds of commands, and only the gateway sends any. */
    private static final int ACCOUNTS = 20_000;

    private static final VenueLimits LIMITS = new VenueLimits(ACCOUNTS, 64, 512, 100, 10, 1_024, 8);

    @Test
    void aGatewayThatStartsInTheMiddleOfTheStreamBecomesReadyOnAQuietVenue() {
        ClockedVenue venue =
                new ClockedVenue(Instant.parse("2026-12-22T12:00:00Z"), LocalDate.of(2026, 12, 22), LIMITS);
        venue.done(venue.operator.registerSender(SENDER, SenderRole.GATEWAY, 0));
        for (int id = 1; id <= ACCOUNTS; id++) {
            venue.done(venue.operator.openAccount(id, "account " + id));
        }
        long present = venue.exchange.lastEventSequence();
        try (ExchangeClient client = new SequencedClient(SENDER, 1, venue.exchange, venue.exchange.feed(present));
                GatewayServer gateway = GatewayServer.start(GatewayConfig.local(0, new MemoryKeyStore()), client)) {
            // The first event shows the gateway that it has missed the beginning.
            venue.done(venue.operator.heartbeat());
            Poll.until("the gateway is ready", gateway::isReady);
            assertThat(gateway.failure()).isNotDone();
        }
    }
}
