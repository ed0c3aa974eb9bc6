package org.calx.gateway.shape;

import java.util.List;
import org.calx.gateway.json.Json;
import org.calx.margin.ProductMargin;
import org.calx.model.Currency;
import org.calx.model.InstrumentKind;
import org.calx.model.ProductClass;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.margin.AccountMargin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Margin in its parts. */
public final class MarginShape {
    private MarginShape() {}

    /**
     * One currency: what the account has, must hold now, and would have to hold. {@code accepted} is the exchange's own rule:
     * the requirement does not rise, or equity and collateral cover it.
     */
    public static ObjectNode currency(
            AccountView account, Currency currency, long beforeMicros, long afterMicros, List<Integer> newProductIds) {
        return currency(account, currency, beforeMicros, afterMicros, newProductIds, 0, false);
    }

    /**
     * The same with the stress margin afterwards.
     *
     * @param opens whether anything could open a position, which needs that margin covered
     */
    public static ObjectNode currency(
            AccountView account,
            Currency currency,
            long beforeMicros,
            long afterMicros,
            List<Integer> newProductIds,
            long stressMicros,
            boolean opens) {
        long cover = Math.addExact(
                account.cover().equityMicros(currency),
                account.collateral().countedMicros(currency, newProductIds, account.balanceMicros(currency)));
        boolean passesStress = !opens || stressMicros <= Math.max(0, cover - account.unpaidGainsMicros(currency));
        ObjectNode json = Json.object()
                .put("currency", currency.name())
                .put("equity", Json.micros(account.equityMicros(currency)))
                .put("margin_balance", Json.micros(cover))
                .put("requirement_before", Json.micros(beforeMicros))
                .put("requirement", Json.micros(afterMicros))
                .put("added", Json.micros(Math.subtractExact(afterMicros, beforeMicros)))
                .put("available_funds", Json.micros(Math.subtractExact(cover, Math.max(afterMicros, stressMicros))))
                .put("accepted", passesStress && (afterMicros <= beforeMicros || afterMicros <= cover));
        return addStress(json, stressMicros);
    }

    static ObjectNode addStress(ObjectNode json, long stressMicros) {
        return stressMicros == 0 ? json : json.put("stress_margin", Json.micros(stressMicros));
    }

    /** One product: components, active scenario, and the loss in each row. */
    public static ObjectNode product(ProductView product, AccountMargin before, AccountMargin after) {
        ProductMargin margin = after.of(product);
        ObjectNode json = Json.object()
                .put("product", product.spec.code())
                .put("currency", product.spec.currency().name())
                .put("requirement_before", Json.micros(before.of(product).requirementMicros()))
                .put("requirement", Json.micros(margin.requirementMicros()))
                .put("scan_risk", Json.micros(margin.scanningMicros()))
                .put("active_scenario", margin.activeScenario())
                .put("calendar_spreads", margin.calendarSpreads())
                .put("calendar_charge", Json.micros(margin.calendarMicros()))
                .put("delivery_charge", Json.micros(margin.deliveryMicros()))
                .put("inter_commodity_credit", Json.micros(margin.creditMicros()))
                .put("short_option_minimum", Json.micros(margin.shortOptionMicros()))
                .put("fills_at_once", Json.micros(margin.atOnceMicros()))
                .put("concentration_charge", Json.micros(margin.concentrationMicros()))
                .put("array_multiplier", Json.decimal(after.multiplierBps(product), 4));
        ArrayNode losses = json.putArray("scenario_losses");
        for (long loss : after.lossesMicros(product)) {
            losses.add(Json.micros(loss));
        }
        ArrayNode instruments = json.putArray("instruments");
        after.instruments(product).forEach(instrument -> instruments.add(instrument(instrument, after)));
        return json;
    }

    private static ObjectNode instrument(InstrumentView instrument, AccountMargin margin) {
        ObjectNode json = Json.object()
                .put("instrument_name", instrument.spec.symbol())
                .put("array_version", instrument.arrayVersion())
                .put("valuation_price", Json.micros(instrument.valuationMicros()));
        InstrumentView future = instrument.spec.isOption() ? instrument.underlying() : instrument;
        if (instrument.product.stressMargin().isOn() && future.spec.kind() == InstrumentKind.MONTH_FUTURE) {
            var range = margin.stressRange(future);
            json.putObject("stress")
                    .put("future", future.spec.symbol())
                    .put("fall", Json.micros(future.valuationMicros() - range.lowMicros()))
                    .put("rise", Json.micros(range.highMicros() - future.valuationMicros()))
                    .put("can_be_negative", future.product.spec.productClass() == ProductClass.POWER);
        }
        return json;
    }
}
