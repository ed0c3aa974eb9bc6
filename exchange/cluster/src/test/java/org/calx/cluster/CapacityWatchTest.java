package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.model.CapacityUse;
import org.junit.jupiter.api.Test;

class CapacityWatchTest {
    private long used;

    @Test
    void itWarnsOnceAtFourFifthsAndAgainAfterARealFall() {
        List<String> warnings = new ArrayList<>();
        CapacityWatch watch =
                new CapacityWatch(() -> List.of(new CapacityUse(CapacityUse.Table.ORDERS, used, 100)), warnings::add);
        long nowNs = 0;
        for (long next : new long[] {79, 80, 79, 85, 69, 90}) {
            used = next;
            nowNs += TimeUnit.MINUTES.toNanos(1);
            watch.poll(nowNs);
        }

        assertThat(warnings)
                .containsExactly(
                        "capacity is nearly exhausted, orders: 80 of 100 in use",
                        "capacity is nearly exhausted, orders: 90 of 100 in use");
        assertThat(watch.latest()).extracting(CapacityUse::used).containsExactly(90L);
    }
}
