package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.calx.model.ClearingOrder;
import org.calx.model.ProductClass;
import org.calx.operations.calendar.ForwardsAhead;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.ProductMonths;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** The deliverable forwards that a market still lacks. */
final class ForwardSteps {
    private final VenueMirror venue;

    ForwardSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> list(
            MarketView market,
            MarketCalendar days,
            Map<String, ProductMonths> products,
            FreeInstrumentIds ids,
            Instant due) {
        List<DayStep> steps = new ArrayList<>();
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            if (product.market != market || months == null || product.spec.productClass() != ProductClass.COMPUTE) {
                continue;
            }
            ForwardsAhead terms = months.forwards();
            venue.listings().live().stream()
                    .filter(month -> month.product == product && month.isWholeMonth())
                    .filter(month -> lastTrading(month, days).toEpochDay() >= market.businessDay())
                    .sorted(Comparator.comparingInt(month -> month.spec.firstFixingDay()))
                    .limit(terms.months())
                    .filter(month -> !hasForward(month))
                    .forEach(month ->
                            steps.add(step(ids.get(steps.size()), month, lastTrading(month, days), terms, due)));
        }
        return steps;
    }

    private static LocalDate lastTrading(InstrumentView month, MarketCalendar days) {
        return days.previous(LocalDate.ofEpochDay(month.spec.firstFixingDay()));
    }

    private boolean hasForward(InstrumentView month) {
        return venue.listings().instruments().stream()
                .anyMatch(listed -> listed.product == month.product
                        && listed.deliveryTerms() != null
                        && listed.spec.firstFixingDay() == month.spec.firstFixingDay());
    }

    private static DayStep step(
            int instrumentId, InstrumentView month, LocalDate lastTrading, ForwardsAhead terms, Instant due) {
        ClearingOrder.ListForward forward = terms.listing(instrumentId, month, lastTrading);
        return DayStep.listing(month.product.market, forward.symbol(), due, client -> client.order(forward));
    }
}
