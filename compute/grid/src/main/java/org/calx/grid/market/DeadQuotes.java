package org.calx.grid.market;

import java.util.Set;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.state.BasisQuote;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Grid;
import org.calx.model.RejectReason;
import org.calx.view.AccountView;

/** Keeps basis quotes that cannot trade from hiding those that can. */
record DeadQuotes(Grid grid) {
    /** Rejections that concern one of the accounts, and not the market. */
    private static final Set<RejectReason> OF_ACCOUNT = Set.of(
            RejectReason.INSUFFICIENT_MARGIN,
            RejectReason.POSITION_LIMIT,
            RejectReason.EXPOSURE_LIMIT,
            RejectReason.LEVERAGE_LIMIT,
            RejectReason.FLOATING_LOSS,
            RejectReason.DRAWDOWN);

    /** Whether its month has begun, its account is stopped or has its kill switch on, or it sells without a cluster. */
    boolean isDead(BasisQuote quote) {
        return quote.expiresS <= grid.nowS()
                || !grid.mayTrade(quote.accountId)
                || grid.runtime
                        .venue()
                        .accounts()
                        .get(quote.accountId)
                        .killSwitch()
                        .isPulled()
                || quote.side == OrderSide.SELL
                        && grid.clusters.open().stream()
                                .noneMatch(cluster -> cluster.accountId == quote.accountId && !cluster.left);
    }

    /**
     * The exchange does not say which side of a futures trade it has rejected. The quote ends if that cannot be the taker, and otherwise
     * comes last for this taker, so that no account can remove another's quote by failing on purpose.
     */
    void onRejected(Conversion conversion, RejectReason reason) {
        if (!OF_ACCOUNT.contains(reason)) {
            return;
        }
        BasisQuote quote = grid.changed(grid.quotes.find(conversion.quoteId).orElseThrow());
        if (onlyReducesRisk(conversion)) {
            quote.isWithdrawn = true;
        } else {
            quote.failedTakers.add(conversion.accountId);
        }
    }

    private boolean onlyReducesRisk(Conversion conversion) {
        AccountView taker = grid.runtime.venue().accounts().get(conversion.accountId);
        long sign = conversion.accountId == conversion.buyer ? 1 : -1;
        return taker.coverMicros(grid.settings.currency()) >= taker.requirementMicros(grid.settings.currency())
                && taker.openOrders().isEmpty()
                && taker.positions().stream()
                        .allMatch(position -> position.lots() * sign >= 0 && position.optionValueMicros() == 0)
                && taker.positions().stream()
                        .anyMatch(
                                position -> position.instrument().spec.symbol().equals(conversion.symbol)
                                        && position.lots() * sign >= conversion.lots);
    }
}
