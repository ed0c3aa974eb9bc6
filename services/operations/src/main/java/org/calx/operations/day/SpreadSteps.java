package org.calx.operations.day;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProtocolVersion;
import org.calx.model.SpreadTerms;
import org.calx.operations.calendar.ProductMonths;
import org.calx.operations.calendar.SpreadMonths;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** The spreads that a market's months still lack: between neighbours, and with the same month of other products. */
final class SpreadSteps {
    /** At 1.6 kW for an H100 with its part of the node, cooling and losses. */
    static final int GPUS_A_MEGAWATT = 625;

    private final VenueMirror venue;

    SpreadSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> list(MarketView market, Map<String, ProductMonths> products, FreeInstrumentIds ids, Instant due) {
        List<DayStep> steps = new ArrayList<>();
        if (venue.venue().protocolVersion() < ProtocolVersion.SPREADS_AND_PROTECTIONS.number()) {
            return steps;
        }
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            if (product.market == market && months != null) {
                append(steps, product, months.spreads(), ids, due);
            }
        }
        return steps;
    }

    private void append(
            List<DayStep> steps, ProductView product, SpreadMonths wanted, FreeInstrumentIds ids, Instant due) {
        List<InstrumentView> months = tradedMonths(venue, product);
        for (int i = 0; i < Math.min(wanted.months(), months.size()); i++) {
            InstrumentView month = months.get(i);
            if (i + 1 < months.size()) {
                append(steps, month, months.get(i + 1), ids, due);
            }
            for (ProductView other : venue.listings().products()) {
                if (other.market == product.market && wanted.against().contains(other.spec.code())) {
                    tradedMonths(venue, other).stream()
                            .filter(same -> same.spec.firstFixingDay() == month.spec.firstFixingDay())
                            .forEach(same -> append(steps, month, same, ids, due));
                }
            }
        }
    }

    /** A product's months that still trade, the front month first. */
    static List<InstrumentView> tradedMonths(VenueMirror venue, ProductView product) {
        return venue.listings().live().stream()
                .filter(instrument -> instrument.product == product
                        && instrument.isWholeMonth()
                        && instrument.spec.lastTradingDay() >= product.market.businessDay())
                .sorted(Comparator.comparing(instrument -> instrument.spec.firstFixingDay()))
                .toList();
    }

    private void append(
            List<DayStep> steps, InstrumentView first, InstrumentView second, FreeInstrumentIds ids, Instant due) {
        SpreadTerms terms = terms(first, second);
        boolean isListed =
                venue.listings().instruments().stream().anyMatch(instrument -> terms.equals(instrument.spec.spread()));
        if (isListed || terms.isLotForLot() && first.spec.unitsPerLot() != second.spec.unitsPerLot()) {
            return;
        }
        InstrumentSpec spread = spread(ids.get(steps.size()), first.spec, second.spec, terms);
        steps.add(DayStep.listing(first.product.market, spread, due));
    }

    /** A lot for a lot, but as many months of computing as a megawatt of power runs. */
    private static SpreadTerms terms(InstrumentView first, InstrumentView second) {
        boolean isAgainstPower = first.product.spec.productClass() == ProductClass.COMPUTE
                && second.product.spec.productClass() == ProductClass.POWER;
        return new SpreadTerms(
                first.spec.instrumentId(), second.spec.instrumentId(), isAgainstPower ? GPUS_A_MEGAWATT : 1, 1);
    }

    private static InstrumentSpec spread(int id, InstrumentSpec first, InstrumentSpec second, SpreadTerms terms) {
        return new InstrumentSpec(
                id,
                InstrumentNames.spread(first.symbol(), second.symbol()),
                first.productId(),
                first.firstFixingDay(),
                first.lastFixingDay(),
                Math.min(first.lastTradingDay(), second.lastTradingDay()),
                first.unitsPerLot(),
                0,
                null,
                null,
                null,
                terms);
    }
}
