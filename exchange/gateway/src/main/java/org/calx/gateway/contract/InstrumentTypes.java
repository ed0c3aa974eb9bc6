package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;
import tools.jackson.databind.JsonNode;

/** Instruments, currencies and indices. */
final class InstrumentTypes {
    private InstrumentTypes() {}

    record ByInstrument(
            @Field("Name of the instrument, such as `H100-31DEC26`.")
            String instrumentName) {}

    record ByCurrency(
            @Field(
                    value = "A settlement currency (`USD`), a product (`H100`) or `any`, in either case.",
                    byDefault = "any")
            String currency) {}

    record ByCurrencyAndKind(
            @JsonUnwrapped ByCurrency byCurrency,

            @Field(
                    value = "Kind of instrument. `option_combo` and `spot` select nothing.",
                    byDefault = "any",
                    values = {"any", "future", "option", "future_combo", "combo", "option_combo", "spot", "payoff"})
            String kind) {}

    record InstrumentQuery(
            @JsonUnwrapped ByCurrencyAndKind byCurrencyAndKind,

            @Field(value = "Return expired instruments instead of live ones.", byDefault = "false")
            boolean expired) {}

    record Instrument(
            @Field("Name.") String instrumentName,
            @Field("Numeric id.") int instrumentId,

            @Field("`future`, `option` or `future_combo` (a spread).")
            String kind,

            @Field("Always `linear`.") String instrumentType,

            @Field("Length of the contract, such as `month` or `perpetual`.")
            String settlementPeriod,

            @Field("The product's code, with a suffix where two futures would otherwise share it and their expiry.")
            String baseCurrency,

            @Field("Currency of prices.") String quoteCurrency,
            @Field("Same as `quote_currency`.") String counterCurrency,
            @Field("Same as `quote_currency`.") String settlementCurrency,
            @Field("The index that it settles against.") String priceIndex,
            @Field("Units (GPU-hours, MWh) in one lot.") long contractSize,
            @Field("The unit, such as `GPU-hour`.") String unitName,

            @Field(value = "Minimum price step.", unit = Units.PRICE)
            BigDecimal tickSize,

            @Field(value = "The tick that settings count, if it is not `tick_size`.", unit = Units.PRICE)
            Optional<BigDecimal> baseTickSize,

            @Field("Always empty: the tick does not depend on the price.")
            List<JsonNode> tickSizeSteps,

            @Field(value = "Minimum order size.", unit = Units.LOTS)
            long minTradeAmount,

            @Field("False once expired.") boolean isActive,

            @Field(
                    value = "`closed` once expired.",
                    values = {"open", "closed"})
            String state,

            @Field(value = "When it was listed.", unit = Units.TIMESTAMP)
            long creationTimestamp,

            @Field(value = "End of its last trading day.", unit = Units.VENUE_TIME)
            long expirationTimestamp,

            @Field(
                    value = "Options only.",
                    values = {"call", "put"})
            Optional<String> optionType,

            @Field(value = "Options only.", unit = Units.PRICE)
            Optional<BigDecimal> strike,

            @Field("`linear` for everything but options.") Optional<String> futureType,

            @Field("For options on futures: `american` or `european`.")
            Optional<String> exerciseStyle,

            @Field("For options on futures: the future.") Optional<String> exercisedInto,
            @Field("For physically delivered forwards.") Optional<DeliveryTerms> delivery,

            @Field("Days until gains can be withdrawn, where payment is deferred.")
            Optional<Integer> paymentDays,

            @Field(value = "Minimum size of a block trade, where blocks are offered.", unit = Units.LOTS)
            Optional<Long> blockTradeMinTradeAmount,

            @Field(
                    value = "How orders at one price share a trade.",
                    values = {"price_time", "pro_rata"})
            String matchingAlgorithm,

            @Field(value = "Pro rata only: the smallest allocation.", unit = Units.LOTS)
            Optional<Long> minimumAllocation,

            @Field(value = "Pro rata only: the allocation of the order that set the price.", unit = Units.LOTS)
            Optional<Long> topOrderAllocation,

            @Field("Spreads only.") Optional<List<Leg>> legs,

            @Field(
                    value = "The maker fee relative to a lot's value at the mark.",
                    unit = Units.FRACTION,
                    nullable = true)
            Optional<BigDecimal> makerCommission,

            @Field(
                    value = "The taker fee relative to a lot's value at the mark.",
                    unit = Units.FRACTION,
                    nullable = true)
            Optional<BigDecimal> takerCommission,

            @Field(value = "Maximum order size.", unit = Units.LOTS)
            Optional<Long> maxTradeAmount,

            @Field(value = "Maximum order value; null if unlimited.", unit = Units.MONEY, nullable = true)
            Optional<BigDecimal> maxOrderValue,

            @Field(value = "Maximum position.", unit = Units.LOTS)
            Optional<Long> positionLimit,

            @Field(value = "How far from the best price a market order may trade.", unit = Units.PRICE)
            Optional<BigDecimal> marketProtection,

            @Field(value = "Maker fee.", unit = Units.MONEY) Optional<BigDecimal> makerFeePerLot,
            @Field(value = "Taker fee.", unit = Units.MONEY) Optional<BigDecimal> takerFeePerLot,

            @Field(value = "Fee at final settlement.", unit = Units.MONEY)
            Optional<BigDecimal> settlementFeePerLot) {}

    record DeliveryTerms(
            @Field("First day of delivery.") LocalDate firstDate,
            @Field("Last day of delivery.") LocalDate lastDate,

            @Field(value = "Performance bond that each side posts, relative to the value.", unit = Units.FRACTION)
            BigDecimal bond,

            @Field(value = "Penalty on undelivered hours, relative to their value.", unit = Units.FRACTION)
            BigDecimal penalty,

            @Field("Hours that the seller has to make up a shortfall.")
            int cureHours,

            @Field("Days until delivered hours are paid.") int paymentDays) {}

    record Leg(
            @Field("The leg.") String instrumentName,

            @Field(value = "Bought with one lot of the spread; negative if sold.", unit = Units.LOTS)
            long amount) {}

    record InstrumentState(
            @Field("Instrument.") String instrumentName,

            @Field(
                    value = "Listed, trading continuously, not trading continuously, or expired.",
                    values = {"created", "started", "closed", "terminated"})
            String state,

            @Field(value = "Time of the change.", unit = Units.TIMESTAMP)
            long timestamp) {}

    record PlatformState(
            @Field("The product's code.") String priceIndex,

            @Field("Whether the product or its market is halted.")
            boolean locked) {}

    record ExpirationQuery(
            @Field(value = "A settlement currency, a product, `any`, or `grouped` for each product.", byDefault = "any")
            String currency,

            @Field(
                    value = "Kind of instrument.",
                    byDefault = "any",
                    values = {"any", "future", "option"})
            String kind) {}

    record IndexValue(
            @Field("Name of the index.") String indexName,

            @Field(value = "The latest fixing.", unit = Units.PRICE)
            BigDecimal price,

            @Field(value = "When it was published.", unit = Units.TIMESTAMP)
            long timestamp) {}

    record ContractSize(
            @Field("Units (GPU-hours, MWh) in one lot.") long contractSize) {}

    record CurrencyInfo(
            @Field("Code.") String currency,
            @Field("Full name.") String currencyLong,

            @Field("`fiat` for a settlement currency, else the product's class.")
            String coinType,

            @Field("Always 0.") int minConfirmations,
            @Field("Decimals of amounts.") int feePrecision,
            @Field(value = "Always 0.", unit = Units.MONEY) BigDecimal withdrawalFee) {}

    record ByCombo(@Field("The spread's instrument name.") String comboId) {}

    record Combo(
            @Field("The spread's instrument name.") String id,
            @Field("Numeric id.") int instrumentId,

            @Field(
                    value = "`inactive` once expired.",
                    values = {"active", "inactive"})
            String state,

            @Field(value = "When it was listed.", unit = Units.TIMESTAMP)
            long creationTimestamp,

            @Field(value = "Same as `creation_timestamp`.", unit = Units.TIMESTAMP)
            long stateTimestamp,

            @Field("Its legs.") List<Leg> legs) {}

    record ByIndex(
            @Field("Name of the index, such as `H100`.") String indexName) {}

    record IndexPrice(
            @Field("Name of the index.") String indexName,

            @Field(value = "The latest fixing; null before the first.", unit = Units.PRICE, nullable = true)
            BigDecimal indexPrice,

            @Field(
                    value =
                            "What the prices since the last fixing give; absent if they give the same. Nothing settles on it.",
                    unit = Units.PRICE)
            Optional<BigDecimal> indicativeIndexPrice) {}

    record IndexHistoryQuery(
            @JsonUnwrapped ByIndex byIndex,

            @Field(value = "How many of the latest fixings.", byDefault = "100", min = 1, max = 4_000)
            int count) {}

    record Fixing(
            @Field("The business date that it is for.") LocalDate date,

            @Field(value = "When it was published.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(value = "The fixing.", unit = Units.PRICE)
            BigDecimal price,

            @Field("Number of price sources.") int contributors,

            @Field(
                    value = "A preliminary fixing may still be corrected.",
                    values = {"preliminary", "final"})
            String status) {}
}
