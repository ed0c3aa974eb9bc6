package org.calx.core.clearing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.calx.core.clearing.ClearingRig.Order;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Orders in quote groups, many more than these may trade. */
record RandomQuotes(ClearingRig rig, Random random) {

    /** Cancels the orders of a group. */
    void pull(int accountId, int quoteGroup) {
        for (Order order : List.copyOf(rig.orders)) {
            if (order.accountId() == accountId && order.quoteGroup() == quoteGroup) {
                rig.cancel(order);
            }
        }
    }

    /** One of two accounts quotes much more than its group may trade. */
    void quote() {
        int account = 1 + random.nextInt(2);
        pull(account, 1);
        rig.limitQuotes(account, 1, random.nextInt(8));
        Side side = Side.of(random.nextInt(2));
        for (int i = 0; i < 9; i++) {
            int instrument = 1 + i % 3;
            long valuation = rig.instruments.prices().valuationMicros(instrument) / 10_000;
            long price = Math.max(1, valuation - side.sign() * random.nextInt(5));
            Order order = new Order(account, instrument, side, price, 1 + random.nextInt(3), 1);
            if (rig.check(order) == RejectReason.NONE) {
                rig.work(order);
            }
        }
    }

    /** As the exchange does it: an account that a fill leaves short has enough again without the group's others. @return whether it was short */
    boolean pullIfShort(Order filled, long freeBefore, Currency currency, String where) {
        if (rig.freeMicros(filled.accountId(), currency) >= Math.min(0, freeBefore)) {
            return false;
        }
        pull(filled.accountId(), filled.quoteGroup());
        assertThat(rig.freeMicros(filled.accountId(), currency))
                .as("free equity after a fill of %s and the end of its group, %s", filled, where)
                .isGreaterThanOrEqualTo(Math.min(0, freeBefore));
        return true;
    }
}
