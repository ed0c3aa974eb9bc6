package org.calx.core.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class AssignmentWheelTest {
    private static final long[] SHORT_LOTS = {7, 1, 4};

    @Test
    void lotsInARowAreAssignedAroundTheEnd() {
        assertThat(AssignmentWheel.assign(SHORT_LOTS, 4, 5)).containsExactly(2, 1, 1);
        assertThat(AssignmentWheel.assign(SHORT_LOTS, 4, -1)).containsExactly(3, 0, 1);
        assertThat(AssignmentWheel.assign(SHORT_LOTS, 12, 3)).containsExactly(SHORT_LOTS);
    }

    /** Of 12,000 exercises of one lot, a whole millisecond apart, within four standard deviations. */
    @Test
    void eachLotHasTheSameChance() {
        long[] sums = new long[SHORT_LOTS.length];
        for (long millis = 0; millis < 12_000; millis++) {
            long[] assigned = AssignmentWheel.assign(SHORT_LOTS, 1, AssignmentWheel.draw(millis * 1_000_000, 3));
            Arrays.setAll(sums, i -> sums[i] + assigned[i]);
        }
        assertThat(sums[0]).isBetween(6_784L, 7_216L);
        assertThat(sums[1]).isBetween(879L, 1_121L);
    }
}
