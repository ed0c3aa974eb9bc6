package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private static void refuses(String condition, String told) {
        Rule rule = new Rule("wrong", condition, Limit.Action.WARN);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RuleWatch(List.of(rule)))
                .withMessageContaining(told);
    }
}
