package org.calx.grid.market.hedging;

import java.util.Set;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.state.BasisQuote;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.model.RejectReason;
import org.calx.service.ServiceRuntime;
import org.calx.view.AccountView;

/** Keeps basis quotes that cannot trade from hiding those that can. */
public record DeadQuotes(
        GridClock clock,
        ServiceRuntime runtime,
        Settings settings,
        Customers customers,
        Table<Cluster> clusters,
        Table<BasisQuote> quotes) {
    /** Rejections that concern one of the accounts, and not the market. */
    private static final Set<RejectReason> OF_ACCOUNT = Set.of(
            RejectReason.INSUFFICIENT_MARGIN,
            RejectReason.POSITION_LIMIT,
            RejectReason.EXPOSURE_LIMIT,
            RejectReason.LEVERAGE_LIMIT,
            RejectReason.FLOATING_LOSS,
            RejectReason.DRAWDOWN);

    /** Whether its month has begun, its account is stopped or has its kill switch on, or it sells without a cluster. */
    public boolean isDead(BasisQuote quote) {
        return quote.expiresS <= clock.nowS()
                || !customers.mayTrade(quote.accountId)
                || runtime.venue().accounts().get(quote.accountId).killSwitch().isPulled()
                || quote.side == OrderSide.SELL
                        && clusters.open().stream()
                                .noneMatch(cluster -> cluster.accountId == quote.accountId && !cluster.left);
    }

    /**
     * The exchange does not say which side of a futures trade it has rejected. The quote ends if that cannot be the taker, and otherwise
     * comes last for this taker, so that no account can remove another's quote by failing on purpose.
     */
    public void onRejected(Conversion conversion, RejectReason reason) {
        if (!OF_ACCOUNT.contains(reason)) {
            return;
        }
        BasisQuote quote = quotes.find(conversion.quoteId).orElseThrow();
        if (onlyReducesRisk(conversion)) {
            quote.isWithdrawn = true;
        } else {
            quote.failedTakers.add(conversion.accountId);
        }
    }

    private boolean onlyReducesRisk(Conversion conversion) {
        AccountView taker = runtime.venue().accounts().get(conversion.accountId);
        long sign = conversion.accountId == conversion.buyer ? 1 : -1;
        return taker.coverMicros(settings.currency()) >= taker.requirementMicros(settings.currency())
                && taker.openOrders().isEmpty()
                && taker.positions().stream()
                        .allMatch(position -> position.lots() * sign >= 0 && position.optionValueMicros() == 0)
                && taker.positions().stream()
                        .anyMatch(
                                position -> position.instrument().spec.symbol().equals(conversion.symbol)
                                        && position.lots() * sign >= conversion.lots);
    }
}
