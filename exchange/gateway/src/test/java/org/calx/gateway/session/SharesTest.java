package org.calx.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharesTest {
    private final Shares shares = new Shares(1_000);

    private int taken(String owner) {
        int count = 0;
        while (shares.take(owner, 1)) {
            count++;
        }
        return count;
    }

    @Test
    void oneAloneGetsHalfAndWhoComesNewFindsRoom() {
        assertThat(taken("first")).isEqualTo(500);
        assertThat(taken("second")).isEqualTo(250);
        assertThat(taken("third")).isEqualTo(125);
        assertThat(taken("first")).isZero();
        assertThat(shares.taken()).isEqualTo(875);
    }

    @Test
    void whatIsGivenBackIsFreeForAll() {
        assertThat(shares.take("first", 400)).isTrue();
        assertThat(shares.take("first", 101)).isFalse();
        shares.give("first", 400);
        assertThat(shares.taken()).isZero();
        assertThat(shares.take("second", 500)).isTrue();
        assertThat(shares.take("second", 1)).isFalse();
    }
}
