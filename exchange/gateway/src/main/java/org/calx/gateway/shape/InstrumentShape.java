package org.calx.gateway.shape;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.calx.gateway.json.Json;
import org.calx.model.Currency;
import org.calx.model.InstrumentKind;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.ProductParameters;
import org.calx.view.InstrumentView;
import org.calx.view.PriceLimits;
import org.calx.view.ProductView;
import tools.jackson.databind.node.ObjectNode;

/** Instruments and currencies. */
public final class InstrumentShape {
    private static final long DAY_MS = 86_400_000L;
    private static final int COMMISSION_DIGITS = 8;

    private InstrumentShape() {}

    /** One listed contract. A lot is the unit of amount; {@code contract_size} says how many units it holds. */
    public static ObjectNode instrument(InstrumentView instrument) {
        ProductView product = instrument.product;
        String currency = product.spec.currency().name();
        ObjectNode json = Json.object()
                .put("instrument_name", instrument.spec.symbol())
                .put("instrument_id", instrument.spec.instrumentId())
                .put("kind", instrument.kind())
                .put("instrument_type", "linear")
                .put("settlement_period", instrument.spec.kind().period())
                .put("base_currency", base(instrument))
                .put("quote_currency", currency)
                .put("counter_currency", currency)
                .put("settlement_currency", currency)
                .put("price_index", product.spec.commodity())
                .put("contract_size", instrument.pricedUnitsPerLot())
                .put("unit_name", product.spec.unitName())
                .put("tick_size", Json.micros(product.spec.tickMicros()))
                .put("min_trade_amount", 1)
                .put("is_active", !instrument.isExpired())
                .put("state", instrument.isExpired() ? "closed" : "open")
                .put("creation_timestamp", Prices.ms(instrument.listedNs))
                .put("expiration_timestamp", endOfDayMs(instrument.spec.lastTradingDay()));
        OptionTerms option = instrument.spec.option();
        if (option != null) {
            json.put("option_type", option.type() == OptionType.CALL ? "call" : "put")
                    .put("strike", Json.micros(option.strikeMicros()));
        } else if (instrument.spec.payoff() == null) {
            json.put("future_type", "linear");
        }
        ObligationShape.addTerms(json, instrument);
        if (product.paymentDays() != 0) {
            json.put("payment_days", product.paymentDays());
        }
        json.putArray("tick_size_steps");
        if (product.baseTicks() > 1) {
            json.put("base_tick_size", Json.micros(product.baseTickMicros()));
        }
        if (product.blockRules().areOffered()) {
            json.put("block_trade_min_trade_amount", product.blockRules().minimumLots());
        }
        addMatching(json, product.matchingRules());
        if (!instrument.legs().isEmpty()) {
            json.set("legs", ComboShape.legs(instrument));
        }
        addParameters(json, instrument, product.parameters());
        return json;
    }

    /** The same with its market's close as its expiry, if the venue says so. That stays within its day in UTC, from which clients take the date. */
    public static ObjectNode instrument(InstrumentView instrument, OperatorNotes notes) {
        ObjectNode json = instrument(instrument);
        int day = instrument.spec.lastTradingDay();
        if (instrument.spec.perpetual() == null) {
            notes.close(instrument.product.market, day)
                    .ifPresent(close -> json.put(
                            "expiration_timestamp", Math.clamp(close.toEpochMilli(), day * DAY_MS, endOfDayMs(day))));
        }
        return json;
    }

    /** The product; of the rest of a month and of what ends before its month with more, since programs tell contracts apart by base and last day. */
    private static String base(InstrumentView instrument) {
        if (instrument.spec.kind() == InstrumentKind.YEAR_FUTURE) {
            // It ends on the day of its first quarter.
            return instrument.product.spec.commodity() + ".YEAR";
        }
        return instrument.wholeMonth() == null
                        && instrument.deliveryTerms() == null
                        && instrument.exerciseStyle() == null
                ? instrument.product.spec.commodity()
                : instrument.spec.symbol().split("-", 2)[0];
    }

    private static void addMatching(ObjectNode json, MatchingRules rules) {
        boolean isShared = rules.algorithm() == MatchingAlgorithm.PRO_RATA;
        json.put("matching_algorithm", isShared ? "pro_rata" : "price_time");
        if (isShared) {
            json.put("minimum_allocation", rules.minimumLots()).put("top_order_allocation", rules.topLots());
        }
    }

    private static void addParameters(ObjectNode json, InstrumentView instrument, ProductParameters parameters) {
        if (parameters != null) {
            json.put("maker_commission", commission(instrument, parameters.makerFeeMicrosPerLot()))
                    .put("taker_commission", commission(instrument, parameters.takerFeeMicrosPerLot()))
                    .put("max_trade_amount", parameters.maxOrderLots())
                    .put(
                            "max_order_value",
                            valueLimit(instrument.product.guards().maxOrderValueMicros()))
                    .put("position_limit", instrument.product.indexState().positionLimitLots(parameters))
                    .put(
                            "market_protection",
                            Prices.price(instrument, PriceLimits.scaledTicks(instrument, parameters.protectionTicks())))
                    .put("maker_fee_per_lot", Json.micros(parameters.makerFeeMicrosPerLot()))
                    .put("taker_fee_per_lot", Json.micros(parameters.takerFeeMicrosPerLot()))
                    .put("settlement_fee_per_lot", Json.micros(parameters.settlementFeeMicrosPerLot()));
        }
    }

    private static BigDecimal valueLimit(long micros) {
        return micros == 0 ? null : Json.micros(micros);
    }

    /** A fee as the part of a lot's value at the mark that it is now, half up; null if a lot is worth nothing. */
    private static BigDecimal commission(InstrumentView instrument, long feeMicrosPerLot) {
        BigDecimal lotMicros = BigDecimal.valueOf(instrument.markMicros())
                .multiply(BigDecimal.valueOf(instrument.spec.unitsPerLot()))
                .abs();
        return lotMicros.signum() == 0
                ? null
                : BigDecimal.valueOf(feeMicrosPerLot).divide(lotMicros, COMMISSION_DIGITS, RoundingMode.HALF_UP);
    }

    private static long endOfDayMs(int day) {
        return (day + 1) * DAY_MS - 1_000;
    }

    /** A settlement currency. */
    public static ObjectNode currency(Currency currency) {
        return currency(currency.name(), currency.name(), "fiat");
    }

    /** A product as the base currency of its instruments. */
    public static ObjectNode currency(ProductView product) {
        return currency(
                product.spec.commodity(),
                product.spec.commodity() + " " + product.spec.unitName(),
                product.spec.productClass().name().toLowerCase(java.util.Locale.ROOT));
    }

    private static ObjectNode currency(String code, String name, String type) {
        return Json.object()
                .put("currency", code)
                .put("currency_long", name)
                .put("coin_type", type)
                .put("min_confirmations", 0)
                .put("fee_precision", 6)
                .put("withdrawal_fee", 0);
    }
}
