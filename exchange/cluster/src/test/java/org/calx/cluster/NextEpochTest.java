package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.client.SigningKey;
import org.calx.api.event.ExchangeEvent.CommandResult;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender is started again, on a machine whose clock may have been set back since. */
class NextEpochTest {
    private static final int OPERATOR = 1;

    private final InProcessExchange exchange = new InProcessExchange();
    private final List<CommandResult> results = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {-600, -1, 0, 1, 2, 600, 86_400})
    void itsCommandsAreDoneUnderAnEpochAboveItsLast(int lastAheadOfClockSeconds) {
        int last = AeronExchangeClient.epochFromClock() + lastAheadOfClockSeconds;
        ExchangeClient earlier = exchange.client(OPERATOR, last);
        await(earlier, earlier.openVenue(VenueLimits.defaults()));
        assertThat(await(earlier, earlier.openAccount(1, "a"))).isEqualTo(RejectReason.NONE);
        ExchangeClient restarted = restarted(null);
        CompletableFuture<CommandOutcome> first = restarted.openAccount(2, "b");
        CompletableFuture<CommandOutcome> second = restarted.openAccount(1, "a");
        assertThat(await(restarted, first)).isEqualTo(RejectReason.NONE);
        assertThat(await(restarted, second)).isEqualTo(RejectReason.ALREADY_DEFINED);
        assertThat(results.getLast().epoch()).isGreaterThan(last);
        assertThat(results.getLast().duplicate()).isFalse();
        assertThat(await(earlier, earlier.openAccount(3, "c"))).isEqualTo(RejectReason.STALE_EPOCH);
    }

    @Test
    void commandsThatHaveWaitedForTheEpochAreSigned() {
        SigningKey key = SigningKey.generate();
        ExchangeClient earlier = exchange.client(OPERATOR, AeronExchangeClient.epochFromClock() + 600, key);
        await(earlier, earlier.openVenue(VenueLimits.defaults()));
        await(earlier, earlier.setOperatorKey(OPERATOR, SenderRole.OPERATOR, key.publicKey()));
        ExchangeClient restarted = restarted(key);
        assertThat(await(restarted, restarted.openAccount(1, "a"))).isEqualTo(RejectReason.NONE);
        assertThat(await(restarted, restarted.openAccount(2, "b"))).isEqualTo(RejectReason.NONE);
    }

    /** A client that reads everything from the first event on, with the answers to its earlier life. */
    private ExchangeClient restarted(SigningKey key) {
        ExchangeClient client = new SequencedClient(OPERATOR, key, exchange, exchange.feed(0));
        client.addReader((sequence, timestampNs, lastOfCommand, event) -> {
            if (event instanceof CommandResult result) {
                results.add(result);
            }
        });
        return client;
    }

    private static RejectReason await(ExchangeClient client, CompletableFuture<CommandOutcome> answer) {
        while (!answer.isDone()) {
            client.poll();
        }
        return answer.join().reason();
    }
}
