package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/**
 * The closed form against the exact quotes of the same paper. There a maker who holds at most Q has distances {@code 1/k ln(v(q) / v(q+1)) +
 * 1/γ ln(1 + γ/k)}, where v is, long before the end, the eigenvector of the least eigenvalue of the matrix with {@code α q²} on its diagonal and
 * {@code -η} beside it, {@code α = kγσ²/2} and {@code η = A (1 + γ/k)^-(1 + k/γ)}.
 */
class InventoryQuotesTest {
    /** γ = 0.01, σ = 0.3, A = 0.9, k = 0.3. */
    private static final InventoryQuotes QUOTES = new InventoryQuotes(0.01, 0.3, 0.9, 0.3);

    private static final int MOST = 30;

    @Test
    void closedFormIsNearTheExactQuotes() {
        double[] v = eigenvector();
        double base = Math.log(1 + 0.01 / 0.3) / 0.01;
        for (int held = -10; held <= 10; held++) {
            double bid = Math.log(v[held + MOST] / v[held + 1 + MOST]) / 0.3 + base;
            double ask = Math.log(v[held + MOST] / v[held - 1 + MOST]) / 0.3 + base;
            assertThat(QUOTES.bid(held)).as("bid with %d held", held).isCloseTo(bid, within(0.005));
            assertThat(QUOTES.ask(held)).as("ask with %d held", held).isCloseTo(ask, within(0.005));
        }
    }

    @Test
    void whoHoldsSomethingSellsNearerAndBuysFurther() {
        assertThat(QUOTES.bid(5)).isGreaterThan(QUOTES.bid(0));
        assertThat(QUOTES.ask(5)).isLessThan(QUOTES.ask(0));
        assertThat(QUOTES.bid(-5)).isCloseTo(QUOTES.ask(5), within(1e-12));
    }

    @Test
    void numbersOutOfRangeAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new InventoryQuotes(0, 1, 1, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new InventoryQuotes(1, Double.NaN, 1, 1));
    }

    /** By the power method on a shifted matrix, whose greatest eigenvalue belongs to the wanted one. */
    private static double[] eigenvector() {
        double alpha = 0.3 * 0.01 * 0.3 * 0.3 / 2;
        double eta = 0.9 * Math.pow(1 + 0.01 / 0.3, -(1 + 0.3 / 0.01));
        double shift = alpha * MOST * MOST + 2 * eta;
        double[] v = new double[2 * MOST + 1];
        java.util.Arrays.fill(v, 1);
        for (int step = 0; step < 20_000; step++) {
            double[] next = new double[v.length];
            double greatest = 0;
            for (int i = 0; i < v.length; i++) {
                double held = i - MOST;
                double beside = (i > 0 ? v[i - 1] : 0) + (i < v.length - 1 ? v[i + 1] : 0);
                next[i] = (shift - alpha * held * held) * v[i] + eta * beside;
                greatest = Math.max(greatest, next[i]);
            }
            for (int i = 0; i < v.length; i++) {
                v[i] = next[i] / greatest;
            }
        }
        return v;
    }
}
