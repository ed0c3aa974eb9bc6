package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.api.event.ExchangeEvent;
import org.calx.model.RejectReason;
import org.junit.jupiter.api.Test;

/** Another process that works, dies, or was never there, heard by one that is sometimes asleep itself. */
class OtherLifeTest {
    private static final int SENDER = 7;
    private static final long MS = 1_000_000;

    private final OtherLife other = new OtherLife(SENDER, 2);
    private long nowMs;
    private long sequence;

    @Test
    void whoIsSilentForMoreThanHalfASecondIsTakenForDead() {
        answer(SENDER);
        answer(SENDER);
        for (int beat = 0; beat < 20; beat++) {
            answer(SENDER);
            assertThat(isSilentAfter(150)).isFalse();
        }
        for (int other = 0; other < 9; other++) {
            answer(SENDER + 1);
            assertThat(isSilentAfter(50)).isFalse();
        }
        answer(SENDER + 1);
        assertThat(isSilentAfter(50)).isTrue();
    }

    @Test
    void anExchangeThatIsSilentToEverybodyIsWaitedForTwiceAsLong() {
        answer(SENDER);
        answer(SENDER);
        assertThat(isSilentAfter(1_000)).isFalse();
        assertThat(isSilentAfter(200)).isTrue();
    }

    @Test
    void nobodyIsTakenForDeadWhileHistoryIsRead() {
        answer(SENDER);
        assertThat(isSilentAfter(10_000)).isFalse();
        assertThat(other.isPresent()).isFalse();
        answer(SENDER + 1);
        assertThat(other.isPresent()).isTrue();
        assertThat(isSilentAfter(1_200)).isTrue();
    }

    @Test
    void whoWasAsleepHimselfListensFirst() {
        answer(SENDER);
        answer(SENDER);
        assertThat(isSilentAfter(100)).isFalse();
        nowMs += 5_000;
        assertThat(other.isSilent(nowMs * MS)).isFalse();
        answer(SENDER);
        assertThat(isSilentAfter(500)).isFalse();
    }

    private void answer(int senderId) {
        other.onEvent(
                ++sequence,
                0,
                true,
                new ExchangeEvent.CommandResult(senderId, 1, sequence, RejectReason.NONE, 0, false));
    }

    /** Asks every ten milliseconds, as a maker does. */
    private boolean isSilentAfter(long ms) {
        boolean isSilent = false;
        for (long endMs = nowMs + ms; nowMs < endMs; ) {
            nowMs += 10;
            isSilent = other.isSilent(nowMs * MS);
        }
        return isSilent;
    }
}
