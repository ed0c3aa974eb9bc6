package org.calx.maker.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.maker.CalxVenue;
import org.calx.maker.QuoteProtection;
import org.calx.model.SenderRole;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** Two makers with one sender at this exchange, on a virtual clock. */
class MakerTakeoverTest {
    private static final int SENDER = 5;
    private static final int ACCOUNT = 1;
    private static final long MS = 1_000_000;

    private final ClockedVenue exchange =
            new ClockedVenue(Instant.parse("2026-12-22T12:00:00Z"), LocalDate.of(2026, 12, 22));
    private long nowMs;

    private final class Process {
        final CalxVenue venue;
        boolean hasBegun;

        Process() {
            ExchangeClient client = exchange.exchange.client(SENDER, 1);
            VenueMirror mirror = new VenueMirror(Detail.ORDERS);
            client.addReader(mirror);
            venue = new CalxVenue(client, mirror, ACCOUNT, List.of("H100"), QuoteProtection.usual(10));
            venue.standBy(exchange.exchange.lastEventSequence());
        }
    }

    @Test
    void theStandbyBeginsWhenTheFirstIsSilentAndTheFirstLearnsOfIt() {
        exchange.done(exchange.operator.openAccount(ACCOUNT, "maker"));
        exchange.done(exchange.operator.registerSender(SENDER, SenderRole.PARTICIPANT, ACCOUNT));
        Process first = new Process();
        run(1_300, first);
        assertThat(first.venue.isReady()).isTrue();

        Process second = new Process();
        run(5_000, first, second);
        assertThat(second.venue.isStandingBy()).isTrue();
        assertThat(first.venue.isReplaced()).isFalse();

        run(1_300, second);
        assertThat(second.venue.isReady()).isTrue();
        run(100, first, second);
        assertThat(first.venue.isReplaced()).isTrue();
        assertThat(second.venue.isReplaced()).isFalse();
    }

    private void run(long ms, Process... running) {
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 10) {
            for (Process each : running) {
                each.venue.poll(nowMs * MS);
                if (each.hasBegun) {
                    each.venue.keepAlive(nowMs * MS);
                } else {
                    each.hasBegun = each.venue.begin(nowMs * MS);
                }
            }
        }
    }
}
