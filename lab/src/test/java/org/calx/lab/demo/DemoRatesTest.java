package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.calx.index.IndexFixing;
import org.junit.jupiter.api.Test;

class DemoRatesTest {
    /** On Friday 26 July 2024 a euro was 1.086 dollars and 7.875 yuan. */
    @Test
    void aWeekendTakesFridaysRate() {
        IndexFixing sunday = new IndexFixing("X", LocalDate.of(2024, 7, 28), 1_086_000, 1);
        assertThat(DemoRates.usdToCnyMicros(sunday)).isEqualTo(7_875_000);
        assertThat(DemoRates.eurToUsdMicros(sunday)).isEqualTo(1_086 * 1_086);
    }
}
