package org.calx.index.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SteppedSeasonTest {
    @Test
    void aSeriesThatChangesOnlyAroundWeekendsHasASeason() {
        double[] gpus =
                IntStream.range(0, 70).mapToDouble(day -> day % 7 < 5 ? 32 : 8).toArray();

        SeriesForecast forecast = SeriesForecast.of(gpus, 7, 7, null, new Factors(List.of(), List.of()));

        assertThat(forecast.season()).isEqualTo(7);
        assertThat(forecast.forecasts().get(SeriesForecast.CHOSEN))
                .containsExactly(new double[] {32, 32, 32, 32, 32, 8, 8}, within(1.0));
    }
}
