package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.client.internal.ImageRequests;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An image of 16,000 accounts takes 250 commands. The venue is quiet, busy or overloaded, on virtual time. */
class JoiningTest {
    private static final int SENDER = 9;
    private static final int ACCOUNTS = 16_000;

    private final ClockedVenue venue = new ClockedVenue(
            Instant.parse("2027-01-15T12:00:00Z"),
            LocalDate.of(2027, 1, 15),
            new VenueLimits(ACCOUNTS, 64, 1 << 16, 4_096, 10_000, 1 << 16, 1_024));
    private final VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
    private ExchangeClient client;
    private ImageRequests requests;

    @BeforeEach
    void join() {
        venue.done(venue.operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        for (int id = 1; id <= ACCOUNTS; id++) {
            venue.done(venue.operator.openAccount(id, "account"));
        }
        client =
                new SequencedClient(SENDER, 1, venue.exchange, venue.exchange.feed(venue.operator.lastEventSequence()));
        client.addReader(mirror);
        requests = new ImageRequests(client);
    }

    @Test
    void aReaderThatIsBehindStartsNoFurtherImage() {
        List<ExchangeEvent> begins = new ArrayList<>();
        venue.operator.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.ImageBegin) {
                begins.add(event);
            }
        });
        heartbeats(17_000);
        requests.doWork(1);
        heartbeats(1_000);

        for (long nowNs = 2; !mirror.isReady(); nowNs++) {
            assertThat(nowNs).as("polls").isLessThan(1_000);
            requests.doWork(nowNs);
            client.poll();
        }
        heartbeats(1);

        assertThat(client.nextSequence())
                .as("it sent after its image had ended")
                .isGreaterThan(2);
        assertThat(begins).hasSize(1);
    }

    private void heartbeats(int count) {
        for (int i = 0; i < count; i++) {
            venue.done(venue.operator.heartbeat());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 10000000", "true, 10000000", "true, 100000000"})
    void requestsMakeUpOnlyForTheCommandsThatOthersDoNotSend(boolean isBusy, long roundTripNs) {
        for (int trip = 0; !mirror.isReady(); trip++) {
            assertThat(trip).as("round trips").isLessThan(100);
            if (requests.isDue(trip * roundTripNs)) {
                requests.send(trip * roundTripNs);
            }
            for (int other = 0; isBusy && trip >= 63 && other < 30; other++) {
                venue.done(venue.operator.heartbeat());
            }
            while (client.poll() > 0) {
                Thread.onSpinWait();
            }
        }

        assertThat(mirror.accounts().all()).hasSize(ACCOUNTS);
        if (isBusy) {
            assertThat(client.nextSequence())
                    .as("the first 64, then none, or one in each of the 6 slow round trips left")
                    .isEqualTo(roundTripNs > 10_000_000 ? 65 + 6 : 65);
        }
    }
}
