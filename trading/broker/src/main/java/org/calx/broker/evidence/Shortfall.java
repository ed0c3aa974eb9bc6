package org.calx.broker.evidence;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.calx.broker.client.Instrument;
import org.calx.broker.money.Amounts;
import org.calx.model.Side;

/**
 * Implementation shortfall: what an order cost beyond trading all of it at the decision price. A gain is negative.
 *
 * @param delayMicros from the decision to the order's arrival, on the filled lots
 * @param tradingMicros from the arrival price to the fills
 * @param missedMicros from the decision to the end, on the unfilled lots
 * @param paperValueMicros the whole order at the decision price
 */
public record Shortfall(
        long delayMicros, long tradingMicros, long missedMicros, long feesMicros, long paperValueMicros) {
    /** Of no order. */
    public static final Shortfall NONE = new Shortfall(0, 0, 0, 0, 0);

    private static final int BASIS_POINT_DIGITS = 4;

    /** Middle prices at three moments of an order. */
    public record Benchmarks(long decisionMicros, long arrivalMicros, long endMicros) {}

    /** What an order has traded. */
    public record Traded(long lots, long valueMicros, long feesMicros) {}

    public static Shortfall of(Instrument instrument, Side side, long lots, Traded traded, Benchmarks prices) {
        long decision = prices.decisionMicros();
        return new Shortfall(
                side.sign() * Amounts.value(instrument, traded.lots(), prices.arrivalMicros() - decision),
                side.sign() * (traded.valueMicros() - Amounts.value(instrument, traded.lots(), prices.arrivalMicros())),
                side.sign() * Amounts.value(instrument, lots - traded.lots(), prices.endMicros() - decision),
                traded.feesMicros(),
                Amounts.value(instrument, lots, decision));
    }

    /** A part of a whole in basis points, with two decimals; 0 of nothing. */
    public static BigDecimal basisPoints(long part, long whole) {
        return whole == 0
                ? BigDecimal.ZERO
                : BigDecimal.valueOf(part, -BASIS_POINT_DIGITS)
                        .divide(BigDecimal.valueOf(whole), 2, RoundingMode.HALF_UP);
    }

    public long totalMicros() {
        return delayMicros + tradingMicros + missedMicros + feesMicros;
    }

    public BigDecimal totalBps() {
        return basisPoints(totalMicros(), paperValueMicros);
    }

    public Shortfall plus(Shortfall other) {
        return new Shortfall(
                delayMicros + other.delayMicros,
                tradingMicros + other.tradingMicros,
                missedMicros + other.missedMicros,
                feesMicros + other.feesMicros,
                paperValueMicros + other.paperValueMicros);
    }
}
