package org.calx.venue.internal.fixing;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.index.internal.power.PowerUnit;
import org.calx.model.Fixing;
import org.calx.model.ProductClass;
import org.calx.view.FixingHistory;
import org.calx.view.ProductView;
import org.calx.view.PublishedFixing;

/** Finds likely typing errors in an operator's fixing, which would move every mark of its product at once. */
public final class ManualFixings {
    private ManualFixings() {}

    /** Why the price looks wrong, by the factors that hold a source's fixing; empty if it is plausible. */
    public static Optional<String> checkPrice(FixingRules.Review rules, ProductView product, Fixing fixing) {
        long priceMicros = fixing.priceMicros();
        if (product.fixings
                .on(fixing.day())
                .filter(known -> known.fixing().priceMicros() == priceMicros)
                .isPresent()) {
            return Optional.empty();
        }
        List<Long> levelsMicros = levelsMicros(product, fixing.day());
        if (product.spec.productClass() != ProductClass.POWER) {
            return levelsMicros.isEmpty()
                    ? Plausibility.ofFirstCompute(priceMicros, product.spec)
                    : Plausibility.ofCompute(priceMicros, levelsMicros.getLast(), rules.computeFactor());
        }
        if (Math.abs(priceMicros) < PowerUnit.MAX_KWH_PRICE_MICROS) {
            return Optional.of("it is near zero, like a price per kWh");
        }
        return levelsMicros.isEmpty()
                ? Optional.empty()
                : Plausibility.ofPower(priceMicros, Math.abs(priceMicros), levelsMicros, rules.powerFactor());
    }

    /** Why the date looks wrong; empty if its price can be known today. Power is auctioned a day ahead. */
    public static Optional<String> checkDate(ProductView product, Fixing fixing, LocalDate today) {
        int aheadDays = product.spec.productClass() == ProductClass.POWER ? 1 : 0;
        return fixing.day() > Math.max(today.toEpochDay(), product.market.businessDay()) + aheadDays
                ? Optional.of("its date is in the future, and marks would ignore newer prices until then")
                : Optional.empty();
    }

    /** The fixings before a day, oldest first, or else the first one. */
    private static List<Long> levelsMicros(ProductView product, int day) {
        List<Fixing> all = product.fixings.latest(FixingHistory.MAX_DAYS).stream()
                .map(PublishedFixing::fixing)
                .toList();
        long earlier = all.stream().filter(known -> known.day() < day).count();
        return all.stream().limit(Math.max(1, earlier)).map(Fixing::priceMicros).toList();
    }
}
