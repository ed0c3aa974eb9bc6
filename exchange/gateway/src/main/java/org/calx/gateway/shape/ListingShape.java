package org.calx.gateway.shape;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import org.calx.gateway.json.Json;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What an operator must know to write the command that lists a month. */
public final class ListingShape {
    private ListingShape() {}

    /** A free instrument id, and every product with its whole months, earliest first. */
    public static ObjectNode of(VenueMirror venue) {

        ObjectNode json = Json.object().put("next_instrument_id", new FreeInstrumentIds(venue).get(0));
        ArrayNode products = json.putArray("products");
        for (ProductView product : venue.listings().products()) {
            if (isPerpetual(product, venue)) {
                continue;
            }
            ArrayNode months = products.addObject()
                    .put("product", product.spec.code())
                    .put("product_id", product.spec.productId())
                    .put("currency", product.spec.currency().name())
                    .put(
                            "business_date",
                            LocalDate.ofEpochDay(product.market.businessDay()).toString())
                    .putArray("months");
            venue.listings().instruments().stream()
                    .filter(instrument -> instrument.product == product && instrument.isWholeMonth())
                    .sorted(Comparator.comparingInt(instrument -> instrument.spec.firstFixingDay()))
                    .forEach(instrument -> months.add(month(instrument)));
        }
        return json;
    }

    /** A product that is there for a perpetual alone has no months. */
    private static boolean isPerpetual(ProductView product, VenueMirror venue) {
        List<InstrumentView> own = venue.listings().instruments().stream()
                .filter(instrument -> instrument.product == product)
                .toList();
        return !own.isEmpty() && own.stream().allMatch(instrument -> instrument.spec.perpetual() != null);
    }

    private static ObjectNode month(InstrumentView instrument) {
        YearMonth month = YearMonth.from(LocalDate.ofEpochDay(instrument.spec.firstFixingDay()));
        return Json.object()
                .put("month", month.toString())
                .put("contract_size", instrument.spec.unitsPerLot())
                .put("mark_price", Json.micros(instrument.markMicros()));
    }
}
