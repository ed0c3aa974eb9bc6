package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.function.Supplier;
import org.calx.acceptance.simulator.Defect;
import org.calx.acceptance.simulator.Simulation;
import org.calx.acceptance.simulator.member.Assembly;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every defect in the list is planted and must be found within some seeds, by the check that is there for it. */
class PlantedDefectsTest {
    private static final int MOST_SEEDS = 60;
    private static final int COMMANDS = 3_000;

    /** The list. What the simulator says when it finds a defect matches the pattern. */
    enum Planted {
        A_JOURNAL_ENTRY_IS_SKIPPED(1, PlantedInExchange.SkipsAnEntry::new, "members disagree|not told"),
        AN_ENTRY_IS_CARRIED_OUT_TWICE(1, PlantedInExchange.CarriesOutTwice::new, "members disagree|expected null"),
        A_NEW_LEADER_LOSES_CANCELS(
                9, PlantedInExchange.LosesCancelsOfANewLeader::new, "not told|the log's time went to"),
        THE_WINDOW_IS_FORGOTTEN_AT_FAILOVER(6, PlantedInExchange.ForgetsTheWindowAtFailover::new, "expected"),
        THE_CLOCK_GOES_BACK(9, PlantedInExchange.LetsTheClockGoBack::new, "members disagree|the log's time went to"),
        A_FEE_HAS_THE_WRONG_SIGN(1, PlantedInExchange.PaysFeesOut::new, "expected Trade"),
        A_POSITION_IS_MISCOUNTED(5, PlantedInExchange.MiscountsAPosition::new, "members disagree|PositionChanged"),
        MONEY_IS_MADE(1, PlantedInExchange.MakesMoney::new, "expected Posted"),
        CLIENTS_ARE_CUT_OFF_AT_FAILOVER(
                7,
                PlantedInExchange.CutsClientsOffAtFailover::new,
                "the timer: expected|told CountdownSet|the log's time went to"),

        A_SLICE_TOO_MANY_IS_COUNTED(
                2, PlantedInExchange.CountsASliceMore::new, "makes other events|the timer: expected"),
        AN_ACTIVATION_NEEDS_ONE_PERSON(1, PlantedInExchange.LetsOnePersonActivate::new, "expected"),

        A_SNAPSHOT_FORGETS_WHO_IS_BEHIND(60, PlantedInStorage.ForgetsWhoIsBehind::new, "members disagree"),
        A_SNAPSHOT_FORGETS_THE_TIME(6, () -> new PlantedInStorage.ForgetsAField("envelope", 1), "members disagree"),
        A_SNAPSHOT_FORGETS_THE_LAST_ORDER(6, () -> new PlantedInStorage.ForgetsAField("orders", 1), "members disagree"),
        A_SNAPSHOT_FORGETS_THE_LAST_ENTRY(6, () -> new PlantedInStorage.ForgetsAField("ledger", 1), "members disagree"),
        EVENTS_ARE_DROPPED_AT_RESUME(1, PlantedInStorage.DropsEventsAtResume::new, "recorded stream ends with"),
        THE_RECORDING_RESUMES_ONE_TOO_LATE(
                1,
                PlantedInStorage.ResumesOneTooLate::new,
                "recorded stream ends with|recordings differ|recorded in the place of"),
        TORN_COMMANDS_ARE_KEPT(
                13, PlantedInStorage.KeepsTornCommands::new, "recorded in the place of|recordings differ"),

        CANCELS_ARE_FORGOTTEN_AT_FAILOVER(1, PlantedInTransport.ForgetsCancelsAtFailover::new, "have their answers"),
        NOTHING_IS_SENT_AGAIN(1, PlantedInTransport.NeverSendsAgain::new, "not reached|only \\d+ commands"),
        A_READER_GOES_ON_ONE_TOO_LATE(16, PlantedInTransport.ReadsOnOneTooLate::new, "was told event"),
        WHAT_IS_NOT_SYNCED_IS_CONFIRMED(
                9, PlantedInTransport.ConfirmsBeforeSyncing::new, "is another|is lost|contradicted"),
        A_LEADER_COUNTS_ITSELF_ALONE(30, PlantedInTransport.CountsItselfAlone::new, "is another|is lost|contradicted"),
        CONTRADICTIONS_ARE_KEPT(6, PlantedInTransport.KeepsContradictions::new, "is another|is lost|contradicted"),
        ANYONE_IS_ELECTED(12, PlantedInTransport.ElectsAnyone::new, "is another|is lost|contradicted");

        /** The seed that last found it, as the test prints. The search begins there, so that it is short. */
        private final long firstSeed;

        private final Supplier<Assembly> assembly;
        private final String foundBy;

        Planted(long firstSeed, Supplier<Assembly> assembly, String foundBy) {
            this.firstSeed = firstSeed;
            this.assembly = assembly;
            this.foundBy = foundBy;
        }
    }

    @ParameterizedTest
    @EnumSource
    void plantedDefectIsFound(Planted planted) {
        for (long seed = planted.firstSeed; seed < planted.firstSeed + MOST_SEEDS; seed++) {
            try {
                new Simulation(seed, COMMANDS, planted.assembly.get()).run();
            } catch (Defect defect) {
                System.out.println(planted + ": seed " + seed + ": " + defect.getMessage());
                assertThat(defect.getMessage()).containsPattern(planted.foundBy);
                return;
            }
        }
        fail(planted + " was not found in " + MOST_SEEDS + " seeds from " + planted.firstSeed);
    }
}
