package org.calx.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class GuessesTest {
    @Test
    void onlyWrongSecretsCountAndOnlyAgainstTheirAddress() {
        AtomicLong nowNs = new AtomicLong();
        Guesses guesses = new Guesses(nowNs::get);
        InetAddress stranger = InetAddress.ofLiteral("192.0.2.1");
        for (int i = 0; i < 20; i++) {
            assertThat(guesses.check(stranger, () -> true)).isTrue();
            assertThat(guesses.check(stranger, () -> false)).isFalse();
        }
        assertThatThrownBy(() -> guesses.check(stranger, () -> true)).hasMessageContaining("too many");
        assertThat(guesses.check(InetAddress.ofLiteral("192.0.2.2"), () -> true))
                .isTrue();
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(guesses.check(stranger, () -> true)).isTrue();
    }
}
