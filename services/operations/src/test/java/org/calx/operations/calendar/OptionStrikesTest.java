package org.calx.operations.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class OptionStrikesTest {
    private final OptionStrikes strikes = new OptionStrikes(2, 2, 250_000);

    @Test
    void strikesLieAroundTheOneNearestToTheMoney() {
        assertThat(strikes.around(3_370_000))
                .containsExactly(2_750_000L, 3_000_000L, 3_250_000L, 3_500_000L, 3_750_000L);
        assertThat(strikes.around(3_375_000))
                .containsExactly(3_000_000L, 3_250_000L, 3_500_000L, 3_750_000L, 4_000_000L);
    }

    @Test
    void noStrikeIsAtZeroOrBelow() {
        assertThat(strikes.around(260_000)).containsExactly(250_000L, 500_000L, 750_000L);
        assertThat(strikes.around(-5_000_000)).isEmpty();
    }

    /** Five strikes with call and put, four times over. */
    @Test
    void aMonthsOptionsAreBounded() {
        assertThat(strikes.mostOptions()).isEqualTo(40);
        assertThatIllegalArgumentException().isThrownBy(() -> new OptionStrikes(13, 2, 1));
    }
}
