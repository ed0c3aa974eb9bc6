package org.calx.gateway.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PausesTest {
    @Test
    void onlyALongRoundStartsACatchUpWhichEndsByItself() {
        long startNs = Long.MAX_VALUE - Pauses.CATCH_UP_NS;
        long endNs = startNs + Pauses.MIN_PAUSE_NS;
        Pauses pauses = new Pauses(startNs);

        pauses.onRound(startNs, endNs - 1);
        assertThat(pauses.isCatchingUp(endNs)).isFalse();

        pauses.onRound(startNs, endNs);
        assertThat(pauses.isCatchingUp(endNs)).isTrue();
        assertThat(pauses.isCatchingUp(endNs + Pauses.CATCH_UP_NS)).isFalse();
    }
}
