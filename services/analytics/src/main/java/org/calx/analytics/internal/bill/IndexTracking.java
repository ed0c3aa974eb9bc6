package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.calx.service.method.Field;

/** Whether a product's index follows rents well enough for a hedge. */
public record IndexTracking(
        @Field("The product.") String product,

        @Field(
                "The weight of trades and firm offers in the index, from 0 to 1; absent for another administrator's benchmark.")
        Optional<BigDecimal> tradeWeight,

        @Field("Against all short rentals on this venue in 90 days; absent with fewer than two days.")
        Optional<RentTracking> venue,

        @Field("Against those that the caller has bought or sold, likewise.")
        Optional<RentTracking> own,

        @Field(
                value = "Why futures may not fix the rent; absent if nothing suggests that.",
                values = {"own_rents", "venue_rents", "list_prices"})
        Optional<String> warning,

        @Field("The warning in words, with the firm contract as the alternative.")
        Optional<String> advice,

        @Field("With a warning: a listed product on the same model whose index has none.")
        Optional<String> fittingProduct,

        @Field("The slope of later months and its evidence; absent for a curve that is always flat.")
        Optional<SlopeEvidence> slope) {
    /** Ends every warning. */
    static final String ALTERNATIVE = " A firm contract fixes the rent itself: ask for one with calx tender post.";

    private static final BigDecimal MIN_TRADE_WEIGHT = new BigDecimal("0.8");

    /** Names a product. */
    public record TrackingQuery(
            @Field(value = "The code of a GPU product.", min = 1, max = 30)
            String product) {}

    /** Adds the warning that the figures call for. */
    public static IndexTracking of(
            String product,
            Optional<BigDecimal> tradeWeight,
            Optional<RentTracking> venue,
            Optional<RentTracking> own) {
        Optional<Map.Entry<String, String>> warning = own.filter(RentTracking::poor)
                .map(_ -> Map.entry("own_rents", "has not followed your rents"))
                .or(() -> venue.filter(RentTracking::poor)
                        .map(_ -> Map.entry("venue_rents", "has not followed this venue's rents")))
                .or(() -> tradeWeight
                        .filter(weight -> weight.compareTo(MIN_TRADE_WEIGHT) < 0)
                        .map(_ -> Map.entry(
                                "list_prices", "relies on list prices, which can stand still while rents move")));
        return new IndexTracking(
                product,
                tradeWeight,
                venue,
                own,
                warning.map(Map.Entry::getKey),
                warning.map(reason -> product + ": the index " + reason.getValue() + "." + ALTERNATIVE),
                Optional.empty(),
                Optional.empty());
    }

    /** A copy with the advice to use another product. */
    public IndexTracking suggesting(String other) {
        return new IndexTracking(
                product,
                tradeWeight,
                venue,
                own,
                warning,
                advice.map(text -> text + " Or hedge with " + other + ", whose index fits."),
                Optional.of(other),
                slope);
    }

    /** A copy with the slope of the product's curve. */
    public IndexTracking with(SlopeEvidence evidence) {
        return new IndexTracking(
                product, tradeWeight, venue, own, warning, advice, fittingProduct, Optional.of(evidence));
    }
}
