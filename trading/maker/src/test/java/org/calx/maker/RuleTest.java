package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The call at the money has a delta of 0.5596, a vega of 0.4931 and 730 units a lot: 3.60 a lot for a volatility point. */
class RuleTest {
    private static final MakerSettings SETTINGS = MakerSettings.usual(List.of("H100"));
    private static final Rule RULE = new Rule("long", "vega > 35.9 && delta < 5.7", Limit.Action.CANCEL);

    @TempDir
    Path folder;

    @Test
    void aRuleActsWhileItsConditionIsTrueAndIsRecorded() throws IOException {
        Chain chain = new Chain();
        Strategy strategy = new Strategy(SETTINGS, List.of(RULE));
        Path file = folder.resolve("day.txt");
        try (Recording recording = Recording.create(file, SETTINGS, List.of(RULE))) {
            for (int lots : new int[] {9, 10, 10, 11}) {
                chain.callLots = lots;
                List<Decision> decisions = strategy.decide(chain.picture());
                recording.add(chain.picture(), decisions);
                assertThat(decisions.stream().anyMatch(Decision.Place.class::isInstance))
                        .as("quotes with %d lots", lots)
                        .isEqualTo(lots != 10);
            }
        }
        assertThat(Replay.of(file).difference()).isEmpty();
        assertThat(RuleTrial.of(file, List.of(RULE)))
                .containsExactly(
                        "1970-01-01T00:00:00Z rule long holds: cancel",
                        "1970-01-01T00:00:00Z rule long does not hold any more");
    }

    @Test
    void aWrongConditionIsToldWithItsRuleAndPlace() {
        refuses(
                "vega > 1.0 && vego > 1.0",
                "rule wrong: check failed: ERROR: <input>:1:15: undeclared reference to 'vego'");
        refuses("vega > 1", "<input>:1:6: found no matching overload");
        refuses("vega +", "<input>:1:7: Syntax error");
        refuses("vega", "rule wrong: the condition must be true or false");
    }

    /** Nothing is held, so all Greeks are 0. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "vega / gamma > 500.0; true",
                "vega / gamma < -500.0; true",
                "!(vega / gamma > 500.0); true",
                "vega / gamma == 1.0; true",
                "1.0 / gamma < 0.0; true",
                "(vega / gamma > 1.0 ? 1.0 : 2.0) > 5.0; true",
                "[vega / gamma].exists(x, x < 0.0); true",
                "1 / int(gamma) > 5; true",
                "gamma != 0.0 && vega / gamma > 500.0; false",
                "vega / gamma > 500.0 && gamma != 0.0; false",
                "-vega < 0.0; false",
                "vega * -1.0 != 0.0; false"
            })
    void aConditionThatCannotBeComputedHoldsHoweverItIsWritten(String condition, boolean holds) {
        Rule rule = new Rule("guard", condition, Limit.Action.CANCEL);
        List<Decision> decisions = new Strategy(SETTINGS, List.of(rule)).decide(new Chain().picture());
        assertThat(decisions.contains(new Decision.RuleChanged(rule, true))).isEqualTo(holds);
        assertThat(decisions.stream().noneMatch(Decision.Place.class::isInstance))
                .isEqualTo(holds);
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY})
    void anInputThatIsNotFiniteGivesNoValue(double input) {
        for (String text : List.of("x", "x < 1.0", "x > 1.0 ? 1.0 : 2.0", "x in [1.0]")) {
            assertThat(new Formula(text, List.of("x")).evaluate(Map.of("x", input)))
                    .as(text)
                    .isEmpty();
        }
    }

    @Test
    void aConditionOfExponentialCostIsRejected() {
        refuses(
                "[0, 1, 2, 3, 4, 5, 6, 7, 8, 9].all(i, ".repeat(12) + "true" + ")".repeat(12),
                "more than 10000 operations");
    }

    private static void refuses(String condition, String told) {
        Rule rule = new Rule("wrong", condition, Limit.Action.WARN);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RuleWatch(List.of(rule)))
                .withMessageContaining(told);
    }
}
