package org.calx.venue;

import com.typesafe.config.ConfigUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.model.CommoditySpread;
import org.calx.model.CommoditySpreads;
import org.calx.model.Decimals;
import org.calx.model.OperatorCommand;
import org.calx.model.SpreadSide;

/** The products' sections {@code margin.credits}: margin credits for one lot long in a product against one lot short in another. */
record CreditKeys(ConfigFile file, List<ProductDefinition> products) {
    private static final String KEY = "margin.credits";
    private static final int BPS_DIGITS = 4;
    private static final int WHOLE_BPS = 10_000;

    private record Credit(ProductDefinition first, ProductDefinition second, long rateBps) {}

    /** @throws org.calx.app.UserError naming the key that is wrong */
    void check() {
        credits();
    }

    /** The highest rate comes first, since a lot earns only one credit. */
    private List<Credit> credits() {
        List<Credit> credits = new ArrayList<>();
        for (ProductDefinition product : products) {
            for (String code :
                    file.has(product.key(KEY)) ? new TreeSet<>(file.names(product.key(KEY))) : List.<String>of()) {
                String key = product.key(KEY) + "." + ConfigUtil.quoteString(code);
                ProductDefinition other = products.stream()
                        .filter(each -> each != product && each.code().equals(code))
                        .findFirst()
                        .orElseThrow(() -> file.wrong(key, "must be named after another product"));
                if (other.spec(1, 1).currency() != product.spec(1, 1).currency()
                        || other.policy().isPercent()
                        || product.policy().isPercent()) {
                    throw file.wrong(key, "needs two products of one currency, and none with margin.percent");
                }
                if (credits.stream().anyMatch(credit -> credit.first == other && credit.second == product)) {
                    throw file.wrong(key, "is already set under " + code);
                }
                if (credits.size() == CommoditySpreads.MAX_SPREADS) {
                    throw file.wrong(key, "is beyond the venue's " + CommoditySpreads.MAX_SPREADS + " credits");
                }
                credits.add(new Credit(product, other, file.decimal(key, BPS_DIGITS, 1, WHOLE_BPS)));
            }
        }
        credits.sort((one, other) -> Long.compare(other.rateBps, one.rateBps));
        return credits;
    }

    /** Without the section in any product, the credits in force stay, since a parameter set may have brought them. */
    Optional<VenueChange> change(Map<ProductDefinition, Integer> ids, CommoditySpreads current) {
        List<Credit> credits = credits();
        ToIntFunction<ProductDefinition> id = ids::get;
        List<CommoditySpread> spreads = new ArrayList<>();
        for (Credit credit : credits) {
            spreads.add(new CommoditySpread(
                    spreads.size() + 1,
                    List.of(
                            new CommoditySpread.Leg(id.applyAsInt(credit.first), SpreadSide.A, 1, credit.rateBps),
                            new CommoditySpread.Leg(id.applyAsInt(credit.second), SpreadSide.B, 1, credit.rateBps))));
        }
        if (products.stream().noneMatch(product -> file.has(product.key(KEY))) || spreads.equals(current.list())) {
            return Optional.empty();
        }
        String text = credits.stream()
                .map(credit -> credit.first.code() + "/" + credit.second.code() + " "
                        + Decimals.format(credit.rateBps, BPS_DIGITS, 2))
                .collect(Collectors.joining(", "));
        return Optional.of(new VenueChange(
                "margin",
                List.of("credits: " + (credits.isEmpty() ? "none" : text)),
                new OperatorCommand.SetCommoditySpreads(new CommoditySpreads(spreads))));
    }
}
