package org.calx.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that starts on a recording whose beginning has been pruned. */
class JoiningTest extends SmallVenue {
    private static final int COMMANDS = 2_000;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void asksForAStateImageOnlyIfNoneIsRecorded(boolean isImageRecorded) {
        long pruned = lastEventSequence();
        sendHeartbeats();
        if (isImageRecorded) {
            done(operator.requestImage());
        }
        sendHeartbeats();
        long recorded = lastEventSequence();

        try (ExchangeClient client = new SequencedClient(LATE_GATEWAY, 1, exchange, exchange.feed(pruned));
                GatewayServer gateway =
                        GatewayServer.start(GatewayConfig.local(0, new MemoryKeyStore()), client, recorded)) {
            Poll.until("the gateway is ready", gateway::isReady);
        }

        List<ExchangeEvent> caused = new ArrayList<>();
        done(operator.heartbeat());
        tell((sequence, _, _, event) -> {
            if (sequence > recorded) {
                caused.add(event);
            }
        });
        assertThat(caused.stream().anyMatch(ExchangeEvent.ImageBegin.class::isInstance))
                .isEqualTo(!isImageRecorded);
    }

    private void sendHeartbeats() {
        for (int sent = 0; sent < COMMANDS; sent++) {
            done(operator.heartbeat());
        }
    }
}
