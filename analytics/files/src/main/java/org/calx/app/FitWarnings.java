package org.calx.app;

import java.util.Locale;
import java.util.Optional;

/** Warnings for a fit or forecast that plainly failed, which usually means that its input was not what the user thinks. */
public final class FitWarnings {
    private static final double MIN_SHARE_INSIDE_SPREAD = 0.05;
    /** Counts only where most quotes are missed: far wings with wide spreads give a good fit a larger error. */
    private static final double MAX_ERROR_VOL_POINTS = 10;

    private static final double MAX_LOG_PRICE_ERROR = 0.1;
    private static final int RECENT_STEPS = 60;
    /** A forecast this near the last value is never far, however flat the series has been. */
    private static final double NEAR_SHARE = 0.05;

    private FitWarnings() {}

    /** @param shareInsideSpread of the quotes, from 0 to 1 */
    public static Optional<String> ofSurface(double shareInsideSpread, double errorVolPoints) {
        return warning(
                !(shareInsideSpread >= MIN_SHARE_INSIDE_SPREAD)
                        || shareInsideSpread < 0.5 && errorVolPoints > MAX_ERROR_VOL_POINTS,
                "the fit failed: %.0f%% of the quotes have it inside their spread, and its error is %.1f volatility points."
                        + " Check the unit of the premiums (column inverse) and the forwards, or try another --model",
                100 * shareInsideSpread,
                errorVolPoints);
    }

    /** @param logPriceError standard deviation of the model's error in the logarithm of the prices */
    public static Optional<String> ofCurve(double logPriceError) {
        return warning(
                !(logPriceError <= MAX_LOG_PRICE_ERROR),
                "the fit failed: the model misses the prices by about %.0f%%. Check that they are of one commodity and in one unit",
                100 * logPriceError);
    }

    /** For a maximum-likelihood fit. */
    public static Optional<String> ofConvergence(boolean hasConverged, int iterations) {
        return warning(
                !hasConverged, "the fit did not converge in %d iterations; do not rely on its parameters", iterations);
    }

    /**
     * For a first forecast that lies further from the last value than any recent step of the series.
     *
     * @param season steps of the series' season; the last two seasons count as recent
     */
    public static Optional<String> ofForecast(double[] values, double first, int season) {
        double last = values[values.length - 1];
        double maxStep = 0;
        for (int at = Math.max(1, values.length - Math.max(RECENT_STEPS, 2 * season)); at < values.length; at++) {
            maxStep = Math.max(maxStep, Math.abs(values[at] - values[at - 1]));
        }
        return warning(
                !(Math.abs(first - last) <= Math.max(maxStep, NEAR_SHARE * Math.abs(last))),
                "the first forecast, %.6g, is far from the last value, %.6g: no recent step was larger than %.6g."
                        + " Check the file's dates and gaps, and --season",
                first,
                last,
                maxStep);
    }

    private static Optional<String> warning(boolean hasFailed, String format, Object... values) {
        return hasFailed ? Optional.of("warning: " + String.format(Locale.ROOT, format, values)) : Optional.empty();
    }
}
