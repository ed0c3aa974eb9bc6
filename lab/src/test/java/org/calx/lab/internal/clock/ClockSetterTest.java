package org.calx.lab.internal.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.model.OperatorCommand;
import org.calx.model.ProtocolVersion;
import org.calx.model.VenueLimits;
import org.calx.operations.day.VenueTime;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real exchange behind a slow network, on a clock that the test moves. */
class ClockSetterTest {
    private static final long START_NS = 1_785_000_000_000_000_000L;
    private static final long TICK_NS = Duration.ofMillis(10).toNanos();
    private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();
    private static final long DAY_S = Duration.ofDays(1).toSeconds();

    private record Delayed(long dueNs, byte[] command) {}

    private final Queue<Delayed> network = new ArrayDeque<>();
    private final InProcessExchange exchange = new InProcessExchange(() -> START_NS + this.nowNs);
    private final SequencedClient operator =
            new SequencedClient(1, 1, null, this::delay, exchange.feed(0), () -> this.nowNs, DAY_S * SECOND_NS);
    private final VenueMirror venue = new VenueMirror(Detail.LISTINGS);
    private long nowNs;
    private long delayNs;

    @ParameterizedTest
    @ValueSource(ints = {0, 50, 700, 5_000})
    void noChangeOfPaceSetsTheClockBack(int delayMs) {
        operator.addReader(venue);
        operator.openVenue(VenueLimits.defaults());
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            operator.order(new OperatorCommand.SetProtocolVersion(version));
        }
        tick();
        delayNs = Duration.ofMillis(delayMs).toNanos();
        ClockSetter setter = new ClockSetter(operator, new VenueTime(venue), true);
        assertThat(setter.isIdle(nowNs)).isTrue();

        for (long rate : new long[] {0, 43_200, 1_440, 8_640, 1, 0, 1_440, 0}) {
            long dayNs = rate == 0 ? ClockSetter.STOPPED : DAY_S / rate * SECOND_NS;
            setter.set(START_NS + DAY_S * SECOND_NS, dayNs, nowNs);
            while (!setter.isIdle(nowNs)) {
                long beforeNs = venueNs();
                tick();
                assertThat(venueNs()).as("on the way to the rate %d", rate).isGreaterThanOrEqualTo(beforeNs);
            }
            assertThat(venue.venue().clockRate().longValueExact()).isEqualTo(rate);
            assertThat(setter.venueNs(nowNs)).isEqualTo(venueNs());
        }
    }

    private boolean delay(DirectBuffer buffer, int offset, int length) {
        byte[] command = new byte[length];
        buffer.getBytes(offset, command);
        return network.add(new Delayed(nowNs + delayNs, command));
    }

    private void tick() {
        operator.poll();
        nowNs += TICK_NS;
        while (!network.isEmpty() && network.peek().dueNs() <= nowNs) {
            byte[] command = network.remove().command();
            exchange.offer(new UnsafeBuffer(command), 0, command.length);
        }
        operator.poll();
    }

    private long venueNs() {
        return venue.venue().venueTimeNs(START_NS + nowNs);
    }
}
