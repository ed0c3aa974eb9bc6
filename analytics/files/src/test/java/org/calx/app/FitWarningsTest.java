package org.calx.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FitWarningsTest {
    @Test
    void aForecastIsFarIfNoRecentStepWasAsLarge() {
        double[] calm = {127, 129, 128, 128.64};
        assertThat(FitWarnings.ofForecast(calm, 128.7, 1)).isEmpty();
        assertThat(FitWarnings.ofForecast(calm, 104.11, 1)).get().asString().contains("104.110", "128.640");
        assertThat(FitWarnings.ofForecast(calm, Double.NaN, 1)).isPresent();
        assertThat(FitWarnings.ofForecast(new double[] {20, 90, 20, 90, 20}, 88, 2))
                .isEmpty();
        assertThat(FitWarnings.ofForecast(new double[] {2, 2, 2}, 2.01, 1)).isEmpty();
    }

    @Test
    void aFitWithoutAFigureHasFailed() {
        assertThat(FitWarnings.ofSurface(Double.NaN, Double.NaN)).isPresent();
        assertThat(FitWarnings.ofCurve(Double.NaN)).isPresent();
        assertThat(FitWarnings.ofCurve(0.4)).get().asString().contains("40%");
        assertThat(FitWarnings.ofCurve(0.01)).isEmpty();
    }
}
