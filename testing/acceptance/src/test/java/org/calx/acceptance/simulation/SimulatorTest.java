package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.acceptance.simulator.Simulate;
import org.calx.acceptance.simulator.Simulation;
import org.calx.acceptance.simulator.member.Assembly;
import org.calx.api.codec.AccountOpenedEncoder;
import org.calx.app.ExitCode;
import org.calx.cluster.EventSink;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulatorTest {
    /** A long run has quotas of rare events, which some ranges of seeds miss by chance. */
    private static final long SAMPLE_SEED = 1;

    private static final int SEEDS = 60;
    private static final int FEW_SEEDS = 16;
    private static final int COMMANDS = 5_000;

    @Test
    @Tag("long")
    void manySeedsKeepEveryPromiseAndReachWhatTheyMust() {
        // Enough commands for a year to cascade and a delivery to fail.
        String report = run(
                Assembly::new, ExitCode.OK, "--seeds", "" + SEEDS, "--seed", "" + SAMPLE_SEED, "--commands", "8000");
        System.out.println("SimulatorTest " + report);
        assertThat(report).startsWith("{\"seeds\":" + SEEDS + ",");
        Matcher spreads = Pattern.compile("\"commoditySpreads\":(\\d+),").matcher(report);
        assertThat(spreads.find()).isTrue();
        assertThat(Integer.parseInt(spreads.group(1))).isGreaterThan(SEEDS / 4);
    }

    /** In this run 14 lots are refused, and of all smaller orders only one of 5 lots would pass. */
    @Test
    void aRefusalNamesASizeThatPassesAlthoughSmallerOnesFail() {
        assertThat(run(Assembly::new, ExitCode.OK, "--seeds", "1", "--seed", "23", "--commands", "8000"))
                .startsWith("{\"seeds\":1,");
    }

    @Test
    void aMarginCallCancelsTheOpeningOrdersOfADefaulter() {
        assertThat(run(Assembly::new, ExitCode.OK, "--seeds", "1", "--seed", "24", "--commands", "8000"))
                .startsWith("{\"seeds\":1,");
    }

    @Test
    void aFewSeedsKeepEveryPromise() {
        String seed = Long.toString(Seeds.get());
        assertThat(run(
                        Assembly::new,
                        ExitCode.OK,
                        "--seeds",
                        "" + FEW_SEEDS,
                        "--seed",
                        seed,
                        "--commands",
                        "" + COMMANDS))
                .startsWith("{\"seeds\":" + FEW_SEEDS + ",");
    }

    @Test
    void aSeedRepeatsItself() {
        Simulation one = new Simulation(7, COMMANDS, new Assembly());
        Simulation again = new Simulation(7, COMMANDS, new Assembly());
        assertThat(one.run()).isEqualTo(again.run());
        assertThat(one.tally()).isEqualTo(again.tally());
    }

    @Test
    void theReportIsTheSameHoweverManySeedsRunAtOnce() {
        String[] one = {"--seeds", "6", "--commands", "500", "--threads", "1"};
        String[] three = {"--seeds", "6", "--commands", "500", "--threads", "3"};
        assertThat(withoutSpeed(run(Assembly::new, ExitCode.OK, three)))
                .isEqualTo(withoutSpeed(run(Assembly::new, ExitCode.OK, one)));
    }

    private static String withoutSpeed(String report) {
        return report.replaceAll("\"commandsPer[A-Za-z]+\":\\d+,", "");
    }

    @Test
    void anotherSeedIsAnotherWorld() {
        assertThat(new Simulation(7, COMMANDS, new Assembly()).run())
                .isNotEqualTo(new Simulation(8, COMMANDS, new Assembly()).run());
    }

    @Test
    void aBrokenPromiseEndsTheRunAndSaysHowToRepeatIt() {
        String[] arguments = {"--seeds", "3", "--seed", "5", "--commands", "1000"};
        assertThat(run(PlantedInExchange.MakesMoney::new, ExitCode.FAILED, arguments))
                .contains("seed 5: ", "repeat: ./calx simulate --seeds 1 --seed 5 --commands 1000");
    }

    @Test
    void aCrashPrintsItsStackTraceAndTheCommandThatCausedIt() {
        Supplier<Assembly> crashing = () -> new Assembly() {
            @Override
            public EventSink events(int memberId, EventSink real) {
                return BatchEdit.before(real, (templateId, buffer, at) -> {
                    if (templateId == AccountOpenedEncoder.TEMPLATE_ID) {
                        throw new NullPointerException();
                    }
                });
            }
        };

        assertThat(run(crashing, ExitCode.FAILED, "--seeds", "1", "--commands", "500"))
                .containsPattern("NullPointerException at entry \\d+, OpenAccount")
                .contains("at org.calx.acceptance.simulation.SimulatorTest");
    }

    @Test
    void aRunThatReachesNothingFails() {
        assertThat(run(Assembly::new, ExitCode.FAILED, "--seeds", "20", "--commands", "1"))
                .contains("not reached: expiries");
    }

    @Test
    void wrongUseIsRefused() {
        assertThat(run(Assembly::new, ExitCode.USAGE, "--seeds", "0")).contains("--seeds must be from 1 to");
        assertThat(run(Assembly::new, ExitCode.USAGE, "--minutes", "-1")).contains("--minutes must be from 1 to");
        assertThat(run(Assembly::new, ExitCode.USAGE, "--commands", "many")).contains("many");
    }

    /** What a run prints, on both of its streams. */
    private static String run(Supplier<Assembly> assembly, int exitCode, String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            assertThat(Simulate.execute(assembly, arguments))
                    .as(() -> told.toString(StandardCharsets.UTF_8))
                    .isEqualTo(exitCode);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return told.toString(StandardCharsets.UTF_8);
    }
}
