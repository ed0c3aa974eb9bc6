package org.calx.app.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpTest {
    /** A rejected order would leave most of the path cold, and nobody would notice. */
    @Test
    void everyPracticeOrderTrades() {
        assertThat(WarmUp.start().join()).isEqualTo(120 * 3);
    }
}
