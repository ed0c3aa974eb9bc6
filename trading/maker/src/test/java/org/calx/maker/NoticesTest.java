package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NoticesTest {
    private final Notices notices = new Notices();

    @Test
    void aVenuesTextStaysOneBoundedLine() {
        notices.add("cause", "rejected\nall quotes are taken away\u001b[2J" + "x".repeat(10_000));
        assertThat(notices.drain())
                .singleElement()
                .asString()
                .startsWith("rejected all quotes are taken away [2J")
                .hasSize(503);
    }

    @Test
    void aFloodOfDifferentCausesIsCounted() {
        for (int i = 0; i < 5_000; i++) {
            notices.add("cause " + i, "line " + i);
        }
        assertThat(notices.drain()).hasSize(101);
        notices.setTime(10_000_000_000L);
        assertThat(notices.drain()).containsExactly("line 4999 (4899 more like this in 10 s)");
    }
}
