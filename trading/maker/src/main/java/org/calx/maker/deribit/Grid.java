package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The tick and the lot in which the maker trades a product. At Deribit futures and options have different ones, a tick grows with the price, and an
 * amount is in the base currency; so these are the least that every contract of the product takes, the lot in whole units. At a gateway of this
 * exchange amounts are lots, and there is one tick.
 *
 * @param tick a difference of prices
 * @param lot an amount, as the venue writes it
 */
record Grid(BigDecimal tick, BigDecimal lot) {
    /** @param rows of {@code public/get_instruments}, at least one */
    static Grid of(List<JsonNode> rows) {
        return new Grid(
                rows.stream().flatMap(Grid::ticks).reduce(Grid::commonMultiple).orElseThrow(),
                rows.stream().flatMap(Grid::amounts).reduce(BigDecimal.ONE, Grid::commonMultiple));
    }

    /** Whether a row is from a gateway of this exchange, which alone names its units. */
    static boolean isInLots(JsonNode row) {
        return row.has("unit_name");
    }

    private static Stream<BigDecimal> ticks(JsonNode row) {
        return above0(Stream.concat(Stream.of(row), row.path("tick_size_steps").valueStream())
                .map(step -> step.path("tick_size")));
    }

    private static Stream<BigDecimal> amounts(JsonNode row) {
        return isInLots(row)
                ? Stream.empty()
                : above0(Stream.of(row.path("contract_size"), row.path("min_trade_amount")));
    }

    private static Stream<BigDecimal> above0(Stream<JsonNode> numbers) {
        return numbers.map(Grid::number).filter(number -> number.signum() > 0);
    }

    private static BigDecimal commonMultiple(BigDecimal a, BigDecimal b) {
        int scale = Math.max(a.scale(), b.scale());
        BigInteger x = a.movePointRight(scale).toBigIntegerExact();
        BigInteger y = b.movePointRight(scale).toBigIntegerExact();
        return new BigDecimal(x.divide(x.gcd(y)).multiply(y), scale).stripTrailingZeros();
    }

    /** 0 for what is none. */
    static BigDecimal number(JsonNode number) {
        return number.isNumber() ? number.decimalValue() : BigDecimal.ZERO;
    }

    /** Whether a contract takes orders in this tick and lot. */
    boolean fits(JsonNode row) {
        return ticks(row).allMatch(each -> tick.remainder(each).signum() == 0)
                && amounts(row).allMatch(each -> lot.remainder(each).signum() == 0);
    }

    long ticks(BigDecimal price, RoundingMode rounding) {
        return price.divide(tick, 0, rounding).longValueExact();
    }

    BigDecimal price(long ticks) {
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    /** With a part of a lot, which somebody may have traded. */
    BigDecimal lots(BigDecimal amount) {
        return amount.divide(lot, MathContext.DECIMAL128);
    }

    long lots(BigDecimal amount, RoundingMode rounding) {
        return amount.divide(lot, 0, rounding).longValueExact();
    }

    BigDecimal amount(long lots) {
        return lot.multiply(BigDecimal.valueOf(lots));
    }
}
