package org.calx.core.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.core.clearing.ClearingRig.USD;

import java.util.List;
import org.calx.model.Currency;
import org.calx.model.MarginPolicy;
import org.calx.model.PolicyKind;
import org.calx.model.ShortOptionMethod;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** An instrument ends while the margin of who ordered in it is stale, and another account gets his row. */
class RowUsedAgainTest {
    private static final MarginPolicy TEN_PERCENT = new MarginPolicy(
            1,
            PolicyKind.PERCENT,
            0,
            ShortOptionMethod.SUM,
            MarginPolicy.SPAN_SCENARIOS,
            1_000,
            false,
            15_000,
            List.of());

    /** 10 % of 730 × 2.50, and the taker's fee. */
    private static final long LOT_MICROS = 184 * USD;

    private final ClearingRig rig = ClearingRig.listed(1).fund(3, 100_000);

    @Test
    void nothingIsLeftOfItsFormerOrders() {
        ClearingRig.accept(rig.clearing.rules().setMarginPolicy(TEN_PERCENT));
        ClearingRig.Order first = rig.work(1, 1, Side.BUY, 250, 5);
        ClearingRig.Order second = rig.work(2, 1, Side.BUY, 250, 7);
        ClearingRig.accept(rig.clearing.setMark(1, 2_400_000, 1));
        assertThat(rig.clearing.backlog().isStale(1)).isTrue();
        rig.cancel(first);
        rig.cancel(second);
        rig.clearing.variation().settleFinally(1, 2_400_000);
        rig.work(3, 2, Side.BUY, 250, 1);
        rig.work(3, 3, Side.BUY, 250, 1);
        assertThat(rig.clearing.requirementMicros(3, Currency.USD)).isEqualTo(2 * LOT_MICROS);
    }
}
