package org.calx.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private final Turns turns = new Turns();

    @Test
    void oneMoreOfACallerWaitsWhileOthersGoOn() throws InterruptedException {
        List<Turns.Turn> taken = new ArrayList<>();
        while (taken.size() < Turns.AT_ONCE) {
            taken.add(turns.take("busy"));
        }
        CountDownLatch entered = new CountDownLatch(1);
        Thread next = Thread.ofVirtual().start(() -> {
            try (Turns.Turn turn = turns.take("busy")) {
                assertThat(turn).isNotNull();
                entered.countDown();
            }
        });
        turns.take("other").close();
        assertThat(entered.getCount()).isEqualTo(1);
        taken.removeLast().close();
        entered.await();
        next.join();
        taken.forEach(Turns.Turn::close);
    }
}
