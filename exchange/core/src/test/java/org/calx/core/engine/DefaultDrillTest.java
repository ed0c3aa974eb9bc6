package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.core.engine.DefaultDrill.Answer;
import org.calx.core.engine.DefaultDrill.Question;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Accounts have a million each; 1,000 lots are 730,000 units, so 2.50 a unit are 1,825,000. */
class DefaultDrillTest {
    private static final long DOLLAR = TestVenue.DOLLAR;
    private static final int LOTS = 1_000;

    private final TestVenue venue = new TestVenue(TestVenue.LIMITS, 3, 1);

    private Answer drill(int shockPercent) {
        return venue.exchange.drill(new Question("account 1", Currency.USD, shockPercent * 10_000L, 100));
    }

    /** 925,000 are owed: 100,000 of its own part, 150,000 of the house, twice 200,000 of the member, and 275,000 of what the seller gained. */
    @Test
    void whatAFallWouldCostIsShared() {
        venue.goToNewestVersion();
        order(new OperatorCommand.SetFundContribution(1, Currency.USD, 100_000 * DOLLAR));
        order(new OperatorCommand.SetFundContribution(3, Currency.USD, 200_000 * DOLLAR));
        order(new OperatorCommand.SetHouseCapital(Currency.USD, 150_000 * DOLLAR));
        venue.submit(2, 1, Side.SELL, 250, LOTS);
        venue.submit(1, 1, Side.BUY, 250, LOTS);

        Answer answer = drill(-100);

        assertThat(answer.accountId()).isEqualTo(1);
        assertThat(answer.beforeMicros()).isEqualTo(900_000 * DOLLAR);
        assertThat(answer.afterMicros()).isEqualTo(-925_000 * DOLLAR);
        assertThat(answer.shares().waterfall().fund()).isEqualTo(100_000 * DOLLAR);
        assertThat(answer.shares().waterfall().house()).isEqualTo(150_000 * DOLLAR);
        assertThat(answer.shares().waterfall().survivorsFund()).containsExactly(0, 0, 200_000 * DOLLAR);
        assertThat(answer.shares().waterfall().assessments()).containsExactly(0, 0, 200_000 * DOLLAR);
        assertThat(answer.shares().haircutsMicros()).containsExactly(0, 275_000 * DOLLAR, 0);
    }

    @Test
    void optionsThatWereSoldCostWhatTheirExerciseDoes() {
        venue.goToNewestVersion();
        venue.listCall(2);
        venue.submit(1, 2, Side.SELL, 250, LOTS / 5);
        venue.submit(2, 2, Side.BUY, 250, LOTS / 5);
        Answer answer = drill(100);
        assertThat(answer.afterMicros() - answer.beforeMicros()).isEqualTo(-365_000 * DOLLAR);
    }

    @Test
    void whoCanPayCostsNobodyAnything() {
        assertThat(drill(-100).shares()).isNull();
        assertThat(venue.exchange
                        .drill(new Question("nobody", Currency.USD, 0, 0))
                        .accountId())
                .isZero();
    }

    private void order(OperatorCommand command) {
        venue.exchange.operate(venue.next(), command);
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
    }
}
