package org.calx.gateway.shape;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent.FundingPaid;
import org.calx.gateway.json.Json;
import org.calx.view.InstrumentView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Funding of perpetuals as parts of the index. It is paid once a business date, so a rate is that of a date whatever hours its name says. */
public final class FundingShape {
    private static final int RATE_DIGITS = 8;

    private FundingShape() {}

    /** Adds what the last funding was, and what it would be if the premium stayed as it is now; nothing for what has none. */
    static void add(ObjectNode json, InstrumentView instrument) {
        if (instrument.spec.perpetual() != null) {
            json.put("current_funding", current(instrument))
                    .put(
                            "funding_8h",
                            instrument.fundings.last().map(FundingShape::rate).orElse(null));
        }
    }

    private static BigDecimal current(InstrumentView instrument) {
        Optional<Long> index =
                instrument.product.fixings.last().map(last -> last.fixing().priceMicros());
        return index.map(micros ->
                        rate(instrument.spec.perpetual().fundingMicros(instrument.markMicros(), micros), micros))
                .orElse(null);
    }

    private static BigDecimal rate(FundingPaid funding) {
        return rate(funding.fundingMicros(), funding.indexMicros());
    }

    private static BigDecimal rate(long fundingMicros, long indexMicros) {
        return indexMicros == 0
                ? BigDecimal.ZERO
                : BigDecimal.valueOf(fundingMicros)
                        .divide(BigDecimal.valueOf(Math.abs(indexMicros)), RATE_DIGITS, RoundingMode.HALF_UP)
                        .stripTrailingZeros();
    }

    /** One row for each funding. */
    public static ArrayNode history(List<FundingPaid> fundings) {
        ArrayNode rows = Json.array();
        BigDecimal before = null;
        for (FundingPaid funding : fundings) {
            BigDecimal index = Json.micros(funding.indexMicros());
            rows.add(Json.object()
                    .put("timestamp", Prices.ms(funding.paidNs()))
                    .put("index_price", index)
                    .put("prev_index_price", before == null ? index : before)
                    .put("interest_1h", rate(funding))
                    .put("interest_8h", rate(funding))
                    .put("mean_mark_price", Json.micros(funding.meanMarkMicros()))
                    .put("funding", Json.micros(funding.fundingMicros()))
                    .put("business_date", Prices.date(funding.businessDay())));
            before = index;
        }
        return rows;
    }

    /** What they sum to. */
    public static BigDecimal sum(List<FundingPaid> fundings) {
        return fundings.stream().map(FundingShape::rate).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
