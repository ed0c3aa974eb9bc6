package org.calx.venue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.BlockRules;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.Decimals;
import org.calx.model.FeeTier;
import org.calx.model.MarginPolicy;
import org.calx.model.MarketGuards;
import org.calx.model.OperatorCommand;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.RiskRules;
import org.calx.support.Money;
import org.calx.view.ProductView;

/** The differences of one product, named by the keys of {@code venue.conf}. */
final class ProductChanges {
    private static final int BPS_DIGITS = 4;

    private final ProductSpec spec;
    private final List<VenueChange> changes = new ArrayList<>();

    private ProductChanges(ProductSpec spec) {
        this.spec = spec;
    }

    /** @param current null if the venue does not have the product yet */
    static List<VenueChange> between(
            VenueFolder folder, ProductDefinition wanted, ProductSpec spec, ProductView current) {
        ProductChanges plan = new ProductChanges(spec);
        int id = spec.productId();
        ProductParameters parameters = wanted.parameters(id);
        int baseTicks = current == null || current.parameters() == null ? parameters.baseTicks() : current.baseTicks();
        if (current == null) {
            plan.changes.add(VenueChange.adding("product " + spec.code(), new OperatorCommand.DefineProduct(spec)));
        } else if (!current.spec.equals(spec) || baseTicks != parameters.baseTicks()) {
            List<String> changed = differences(values(current.spec, baseTicks), values(spec, parameters.baseTicks()));
            throw new UserError(
                    ExitCode.CONFLICT,
                    "%s: the market, class, currency, ticks and unit of product %s are fixed (%s); restore them, or define a new product"
                            .formatted(folder.config(), spec.code(), String.join(", ", changed)));
        }
        plan.compare(
                current == null ? null : current.parameters(),
                parameters,
                plan::values,
                new OperatorCommand.SetProductParameters(parameters));
        plan.widths(current == null ? SetPriceWidths.defaults(id) : current.priceWidths(), wanted.priceWidths(id));
        MarketGuards guards = current == null ? MarketGuards.none(id) : current.guards();
        plan.compare(
                guards,
                wanted.guards(guards),
                ProductChanges::values,
                new OperatorCommand.SetMarketGuards(wanted.guards(guards)));
        plan.compare(
                current == null ? BlockRules.none(id) : current.blockRules(),
                wanted.blockRules(id),
                plan::values,
                new OperatorCommand.SetBlockRules(wanted.blockRules(id)));
        plan.spotMonth(current == null ? RiskRules.defaults(id) : current.riskRules(), wanted);
        plan.policy(current == null ? MarginPolicy.defaults(id) : current.policy(), wanted);
        plan.compare(
                current == null ? 0 : current.stressMargin().upBps(),
                wanted.stressMargin(id).upBps(),
                bps -> Map.of("margin.stress", Decimals.format(bps, BPS_DIGITS, 2)),
                wanted.stressMargin(id));
        for (FeeTier tier : wanted.feeTiers(id)) {
            plan.compare(
                    current == null ? null : current.feeTiers().get(tier.tier()),
                    tier,
                    ProductChanges::values,
                    new OperatorCommand.SetFeeTier(tier));
        }
        return plan.changes;
    }

    private void policy(MarginPolicy current, ProductDefinition product) {
        MarginPolicy wanted = product.policy().apply(current, product.shortOptionMinimumMicros());
        compare(
                current,
                wanted,
                policy -> {
                    Map<String, String> values = product.policy().values(policy);
                    values.put("margin.short-option-minimum", money(policy.shortOptionMinimumMicros()));
                    return values;
                },
                new OperatorCommand.SetMarginPolicy(wanted));
    }

    private void spotMonth(RiskRules current, ProductDefinition product) {
        RiskRules wanted = product.riskRules(current);
        compare(
                current,
                wanted,
                rules -> Map.of(
                        "limits.spot-month",
                        rules.spotMonthDays() == 0
                                ? "off"
                                : rules.spotMonthLimitLots() + " lots in " + rules.spotMonthDays() + " days"),
                new OperatorCommand.SetRiskRules(wanted));
    }

    private void widths(SetPriceWidths current, SetPriceWidths wanted) {
        compare(
                current,
                wanted,
                widths -> Map.of(
                        "limits.price-band-share",
                        Decimals.format(widths.bandBps(), BPS_DIGITS, 2),
                        "limits.liquidation-range",
                        Decimals.format(widths.liquidationBps(), BPS_DIGITS, 2)),
                wanted);
    }

    /** Compares only what the file can say, so that values set by other commands cause no change. */
    private <T> void compare(T current, T wanted, Function<T, Map<String, String>> values, OperatorCommand command) {
        List<String> details = differences(current == null ? Map.of() : values.apply(current), values.apply(wanted));
        if (!details.isEmpty()) {
            changes.add(new VenueChange("product " + spec.code(), details, command));
        }
    }

    private static List<String> differences(Map<String, String> current, Map<String, String> wanted) {
        List<String> lines = new ArrayList<>();
        new TreeMap<>(wanted).forEach((key, value) -> {
            if (!value.equals(current.get(key))) {
                lines.add(key + ": " + (current.containsKey(key) ? current.get(key) + " -> " : "") + value);
            }
        });
        return lines;
    }

    private static Map<String, String> values(ProductSpec product, int baseTicks) {
        return Map.of(
                "market", "number " + product.marketId(),
                "class", product.productClass().name(),
                "currency", product.currency().name(),
                "tick", money(product.tickMicros()),
                "base-tick", money(baseTicks * product.tickMicros()),
                "unit", product.unitName());
    }

    private Map<String, String> values(ProductParameters parameters) {
        return Map.of(
                "fees.maker", money(parameters.makerFeeMicrosPerLot()),
                "fees.taker", money(parameters.takerFeeMicrosPerLot()),
                "fees.settlement", money(parameters.settlementFeeMicrosPerLot()),
                "limits.price-band", money(parameters.bandTicks() * spec.tickMicros()),
                "limits.max-order-lots", Long.toString(parameters.maxOrderLots()),
                "limits.position-lots", Long.toString(parameters.positionLimitLots()),
                "margin.calendar-charge", money(parameters.calendarChargeMicros()));
    }

    private static Map<String, String> values(MarketGuards guards) {
        Map<String, String> values = new TreeMap<>(HaltKeys.values(guards));
        values.put("limits.max-order-value", money(guards.maxOrderValueMicros()));
        values.put("limits.daily-limit", Decimals.format(guards.dailyLimitBps(), BPS_DIGITS, 2));
        return values;
    }

    private Map<String, String> values(BlockRules rules) {
        return Map.of(
                "blocks.min-lots", Long.toString(rules.minimumLots()),
                "blocks.time", Duration.ofNanos(rules.confirmNs()).toSeconds() + "s",
                "price band of blocks", money(rules.windowTicks() * spec.tickMicros()));
    }

    private static Map<String, String> values(FeeTier tier) {
        String key = "fees.tiers." + tier.tier();
        return Map.of(
                key + ".maker", money(tier.makerFeeMicrosPerLot()), key + ".taker", money(tier.takerFeeMicrosPerLot()));
    }

    private static String money(long micros) {
        return new Money(micros).toString();
    }
}
