package org.calx.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.loop.ExchangeLoop;
import org.junit.jupiter.api.Test;

class ColdGatewayTest {
    private final ExchangeClient client =
            new SequencedClient(2, 1, (_, _, _) -> false, new InProcessExchange().feed(0));
    private final Overload overload = new Overload(client, new ExchangeLoop(client));

    @Test
    void connectionsWaitOnlyBeforeAnOverloadAndOnlyAtFirst() {
        assertThat(overload.shouldWait(false)).isFalse();
        assertThat(overload.shouldWait(true)).isTrue();
        fillAQuarter();
        assertThat(overload.shouldWait(false)).isTrue();
        fillAQuarter();
        assertThat(overload.shouldWait(true)).isFalse();

        client.beginEpoch(2, 1_000_000);
        fillAQuarter();
        assertThat(overload.shouldWait(true)).isFalse();
    }

    private void fillAQuarter() {
        for (int i = 0; i < ExchangeClient.MAX_UNANSWERED / 4; i++) {
            client.heartbeat();
        }
    }
}
