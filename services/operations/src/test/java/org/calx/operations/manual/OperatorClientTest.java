package org.calx.operations.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.operations.OperatorError;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An image of 4,000 accounts takes more than 60 commands, and each poll takes a second of virtual time. */
class OperatorClientTest implements CommandLog {
    private static final int SENDER = 9;
    private static final int ACCOUNTS = 4_000;

    private final ClockedVenue venue = new ClockedVenue(
            Instant.parse("2027-01-15T12:00:00Z"),
            LocalDate.of(2027, 1, 15),
            new VenueLimits(ACCOUNTS, 64, 1 << 16, 4_096, 10_000, 1 << 16, 1_024));
    private final VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
    private ExchangeClient client;
    private int commandsLeft = Integer.MAX_VALUE;
    private long nowNs;

    @BeforeEach
    void openAccounts() {
        venue.done(venue.operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        for (int id = 1; id <= ACCOUNTS; id++) {
            venue.done(venue.operator.openAccount(id, "account"));
        }
        client = new SequencedClient(SENDER, 1, this, venue.exchange.feed(venue.operator.lastEventSequence()));
    }

    @Test
    void anImageThatAdvancesMayTakeLongerThanTheTimeout() {
        OperatorClient.open(client, mirror, () -> nowNs);

        assertThat(mirror.accounts().all()).hasSize(ACCOUNTS);
        assertThat(nowNs).isGreaterThan(TimeUnit.SECONDS.toNanos(60));
    }

    @Test
    void anImageThatStallsTimesOut() {
        commandsLeft = 10;

        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> OperatorClient.open(client, mirror, () -> nowNs))
                .withMessageStartingWith("no answer within 30 s");
    }

    @Override
    public boolean offer(DirectBuffer buffer, int offset, int length) {
        return commandsLeft-- > 0 && venue.exchange.offer(buffer, offset, length);
    }

    @Override
    public int poll() {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        return venue.exchange.poll();
    }
}
