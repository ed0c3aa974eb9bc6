package org.calx.analytics;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** The result of {@code public/analytics.get_outlook}. */
record Outlook(
        @Field("The product's code.") String product,
        @Field("The currency of the prices.") String currency,
        @Field("The codes of all compute products.") List<String> products,
        @Field("Up to 250 final fixings, oldest first.") List<Price> fixings,

        @Field("The marks of the month futures, by last trading day.")
        List<Price> curve,

        @Field("The factors that the regression sees.") List<String> factors,
        @Field("One forecast for each horizon.") List<Horizon> horizons) {

    record Query(
            @Field(value = "A compute product's code; absent for the first.", max = 30)
            Optional<String> product) {}

    record Price(
            @Field("The date.") String date,
            @Field("The price of one unit.") BigDecimal price) {}

    record Horizon(
            @Field("How many fixings ahead.") int steps,
            @Field("The forecast.") BigDecimal price,

            @Field("The 95 % interval's lower end, once 19 errors are known.")
            Optional<BigDecimal> low,

            @Field("Its upper end.") Optional<BigDecimal> high,

            @Field("Whether the factors have beaten the last value, and so make the forecast.")
            boolean usesFactors,

            @Field("Earlier forecasts whose outcome is known.")
            int scored,

            @Field(value = "Their mean absolute error.", unit = "%")
            Optional<BigDecimal> error,

            @Field(value = "That of the last value.", unit = "%")
            Optional<BigDecimal> lastValueError,

            @Field(value = "That of the factors.", unit = "%")
            Optional<BigDecimal> factorsError,

            @Field(value = "How many of their intervals held the outcome.", unit = "%")
            Optional<BigDecimal> coverage) {}
}
