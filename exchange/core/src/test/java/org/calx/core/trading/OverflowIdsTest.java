package org.calx.core.trading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

class OverflowIdsTest {
    @Test
    void theDefaultTableHoldsFiveMinutesOf25000CountedIdsASecondFromFourAccounts() {
        VenueLimits limits = VenueLimits.defaults();
        OverflowIds overflow = new OverflowIds(limits);
        int window = limits.clientOrderIdWindow();
        ClientOrderIds[] rings = new ClientOrderIds[4];
        Arrays.setAll(rings, _ -> new ClientOrderIds(window));

        int orders = 0;
        while (orders < 25_000 * 300 && overflow.hasRoom(1 + orders % rings.length)) {
            ClientOrderIds ring = rings[orders % rings.length];
            if (ring.count() >= window && !ring.isDroppable(ring.nextPlace())) {
                ring.copyOldest(overflow, 1 + orders % rings.length, 0);
            }
            ring.remember(0, decimalId(orders / rings.length), 0, ++orders);
        }

        assertThat(orders).isEqualTo(7_500_000);
        assertThat(overflow.find(1, 0, decimalId(1_000_003), 0)).isEqualTo(4_000_013);
    }

    private static long decimalId(int number) {
        return number / 10 * 256L + '0' + number % 10;
    }
}
