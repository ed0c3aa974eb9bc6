package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.HOUR_S;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.share;
import static org.calx.finance.internal.money.FinanceEntryType.SWAP_SETTLEMENT;

import java.util.List;
import java.util.Optional;

/** Metered swaps, by {@code docs/finance/leases.md}. */
final class SwapRules extends DealRules {
    private static final String HOLDERS = "holder_deposit";
    private static final String COUNTERPARTYS = "counterparty_deposit";

    SwapRules(Commit commit) {
        super(commit, "swap", SWAP_SETTLEMENT);
    }

    @Override
    long wantedMicros(Doc swap, Hold hold) {
        return swap.get("terms/max_gpu_hours") * swap.micros("terms/cap");
    }

    @Override
    void onHold(Doc swap, Hold hold, long timeS) {
        if (hold.accountId() == swap.owner()) {
            legs.keep(swap, hold, hold.micros(), HOLDERS);
        } else if (swap.counterparty() == 0 && documents.after(swap).counterparty() == hold.accountId()) {
            legs.keep(swap.set("counterparty", hold.accountId()), hold, hold.micros(), COUNTERPARTYS);
        }
    }

    @Override
    void settle(Doc swap) {
        if (!documents.isOpen(swap)) {
            if (swap.is("state", "active")) {
                long gainMicros =
                        gainMicros(swap.at("terms"), documents.after(swap).get("metered_gpu_s"));
                legs.pay(SWAP_SETTLEMENT, swap, "swap", swap.pot(COUNTERPARTYS), gainMicros, swap.owner());
                legs.pay(SWAP_SETTLEMENT, swap, "swap", swap.pot(HOLDERS), -gainMicros, swap.counterparty());
                swap.set("paid_micros", gainMicros);
            }
            legs.refund(swap, HOLDERS, swap.owner());
            legs.refund(swap, COUNTERPARTYS, swap.counterparty());
        }
        findings.expectStored(swap, "counterparty", "paid_micros");
    }

    private long gainMicros(Doc terms, long meteredGpuS) {
        List<Long> fixings = log.fixings(terms.text("model"), terms.day("first_day"), terms.day("last_day"));
        if (fixings.isEmpty()) {
            return 0;
        }
        long meanMicros = fixings.stream().mapToLong(Long::longValue).sum() / fixings.size();
        long riseMicros = Math.clamp(meanMicros - terms.micros("price"), -terms.micros("cap"), terms.micros("cap"));
        long gpuS = Math.clamp(meteredGpuS, terms.get("min_gpu_hours") * HOUR_S, terms.get("max_gpu_hours") * HOUR_S);
        return share(terms.is("side", "buy") ? riseMicros : -riseMicros, gpuS, HOUR_S);
    }

    @Override
    Optional<String> dueWork(Doc swap) {
        boolean isFixed = !log.fixings(swap.text("terms/model"), swap.day("terms/last_day"), Integer.MAX_VALUE)
                .isEmpty();
        return when(isFixed && (swap.has("metered_gpu_s") || swap.is("state", "offered")), "its end");
    }
}
