package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AttemptsTest {
    @Test
    void theAddressesOfOneIpv6SubscriberShareALimit() {
        Attempts attempts = new Attempts();
        for (int host = 1; host <= 10; host++) {
            String address = "2001:db8:0:1::" + host;
            assertThatThrownBy(() -> attempts.limit(address, 0, () -> {
                        throw new IllegalArgumentException("wrong password");
                    }))
                    .hasMessage("wrong password");
        }

        assertThatThrownBy(() -> attempts.limit("2001:db8:0:1::99", 0, () -> "in"))
                .hasMessageContaining("try again");
        assertThat(attempts.limit("2001:db8:0:2::1", 0, () -> "in")).isEqualTo("in");
    }
}
