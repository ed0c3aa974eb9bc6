package org.calx.view.margin;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.calx.model.Currency;
import org.calx.model.InstrumentKind;
import org.calx.model.MarginPolicy;
import org.calx.model.ParameterPart;
import org.calx.model.PolicyKind;
import org.calx.model.Rating;
import org.calx.model.RiskRules;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.MonthDays;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/**
 * Estimates an account's requirement once the margin rises that are under way have taken effect: rates that the risk arrays do not reflect
 * yet, the arrays and ratings of staged parameter sets, and announced rates. Each product's requirement is scaled by the largest rise among
 * the account's contracts, so the estimate errs on the high side.
 */
public final class PendingMargin {
    private final VenueMirror venue;
    private final ToLongFunction<InstrumentView> announcedBps;
    private final List<ParameterPart> staged;

    /**
     * Reads the staged parameter sets as they are now.
     *
     * @param announcedBps a future's coming margin rate in basis points of its price, or 0 for none
     */
    public PendingMargin(VenueMirror venue, ToLongFunction<InstrumentView> announcedBps) {
        this.venue = venue;
        this.announcedBps = announcedBps;
        staged = venue.parameters().staged().values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** The rate that the margin policy sets for this future alone, in basis points; 0 for none. */
    public static long contractRateBps(InstrumentView future) {
        MarginPolicy.Contract own = future.product.policy().contract(future.spec.instrumentId());
        return own == null ? 0 : own.rateBps();
    }

    /**
     * The coming requirement, never less than the present one.
     *
     * @param rating the account's rating, or the one announced for it
     */
    public long requirementMicros(AccountView account, Currency currency, Rating rating) {
        AccountMargin margin = new AccountMargin(
                account, venue.listings(), Hypothesis.NOTHING, venue.venue().protocolVersion());
        Map<ProductView, Long> risesMicros = new LinkedHashMap<>();
        for (ProductView product : venue.listings().products()) {
            if (product.spec.currency() != currency) {
                continue;
            }
            long riseBps = margin.instruments(product).stream()
                    .mapToLong(this::riseBps)
                    .max()
                    .orElse(0);
            long factorBps =
                    Math.ceilDiv(riseBps * multiplierBps(account, product, rating), margin.multiplierBps(product));
            if (factorBps > RiskRules.UNIT_BPS) {
                risesMicros.put(
                        product,
                        Math.ceilDiv(productMicros(margin, account, product), RiskRules.UNIT_BPS)
                                * (factorBps - RiskRules.UNIT_BPS));
            }
        }
        return account.requirementMicros(currency)
                + (risesMicros.isEmpty() ? 0 : netMicros(margin, currency, risesMicros));
    }

    /** Guarantees, contracts and a bounded loss absorb a part of the rises. */
    private long netMicros(AccountMargin margin, Currency currency, Map<ProductView, Long> risesMicros) {
        long grossMicros =
                risesMicros.values().stream().mapToLong(Long::longValue).sum();
        try {
            long scannedMicros = venue.listings().products().stream()
                    .filter(product -> product.spec.currency() == currency)
                    .mapToLong(product -> margin.of(product).requirementMicros())
                    .sum();
            return margin.stress().marginMicros(currency, scannedMicros + grossMicros, risesMicros)
                    - margin.stress().marginMicros(currency, scannedMicros);
        } catch (UnknownRiskException _) {
            return grossMicros;
        }
    }

    private static long productMicros(AccountMargin margin, AccountView account, ProductView product) {
        try {
            return margin.of(product).requirementMicros();
        } catch (UnknownRiskException _) {
            return account.requirementMicros(product.spec.currency());
        }
    }

    private int multiplierBps(AccountView account, ProductView product, Rating announced) {
        return staged.stream()
                .flatMap(part -> part.ratings().stream())
                .filter(rated -> rated.accountId() == account.accountId)
                .mapToInt(rated -> product.riskRules().multiplierBps(rated.rating()))
                .reduce(product.riskRules().multiplierBps(announced), Math::max);
    }

    /** A lot's coming margin over its present one; at least 1. An option rises with its future. */
    private long riseBps(InstrumentView instrument) {
        InstrumentView future = instrument.underlying() == null ? instrument : instrument.underlying();
        MarginPolicy policy = future.product.policy();
        long ownBps = contractRateBps(future);
        long rateBps = Math.max(ownBps, announcedBps.applyAsLong(future));
        if (policy.kind() == PolicyKind.PERCENT) {
            return ratioBps(rateBps, ownBps > 0 ? ownBps : policy.rateBps());
        }
        long openBps = future.spec.kind() == InstrumentKind.MONTH_FUTURE
                ? Math.round(MonthDays.of(future).openShare() * RiskRules.UNIT_BPS)
                : RiskRules.UNIT_BPS;
        long openValueMicros = future.product.marginedPriceMicros(future, future.markMicros())
                * future.spec.unitsPerLot()
                / RiskRules.UNIT_BPS
                * openBps;
        long stagedMicros = staged.stream()
                .flatMap(part -> part.arrays().stream())
                .filter(array -> array.instrumentId() == instrument.spec.instrumentId())
                .flatMap(array -> array.lossMicrosPerLot().stream())
                .mapToLong(Math::abs)
                .max()
                .orElse(0);
        return Math.max(
                ratioBps(openValueMicros / RiskRules.UNIT_BPS * rateBps, worstLossMicros(future)),
                ratioBps(stagedMicros, worstLossMicros(instrument)));
    }

    private static long worstLossMicros(InstrumentView instrument) {
        long[] losses = instrument.lossMicrosPerLot();
        return losses == null ? 0 : Arrays.stream(losses).map(Math::abs).max().orElse(0);
    }

    private static long ratioBps(long coming, long present) {
        return present == 0 || coming <= present
                ? RiskRules.UNIT_BPS
                : Math.ceilDiv(coming * RiskRules.UNIT_BPS, present);
    }
}
