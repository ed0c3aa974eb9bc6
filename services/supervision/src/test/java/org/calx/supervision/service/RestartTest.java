package org.calx.supervision.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.calx.app.config.ConfigFile;
import org.calx.report.Seeds;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.supervision.history.Replay;
import org.calx.supervision.service.RandomTrading.Timed;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Surveillance that is stopped and started anywhere, against one that never stops and has no store. */
class RestartTest {
    private static final long SEED = Seeds.get();
    private static final int SAVE_EVERY_ENTRIES = 200;
    private static final int MIN_RULES = 5;
    private static final int MAX_DRAWS = 30;
    private static final String LOW_THRESHOLDS = """
        thresholds { spoof-size-ratio = 2, spoof-depth-share = 0.1, flash-orders = 2, flash-depth-ratio = 0.5, marking-gain = 0,
          china-cancels = 15, china-large-lots = 60, china-large-cancels = 4, layer-orders = 2, corner-lots = 150, ring-rounds = 2 }
        """;

    private final Random random = new Random(SEED);
    private final List<Alert> expected = new ArrayList<>();
    private final List<Alert> raised = new ArrayList<>();

    @TempDir
    Path folder;

    private Store store;
    private Settings settings;
    private Journal journal;
    private Surveillance uninterrupted;

    @BeforeEach
    void start() throws IOException {
        System.out.println("CALX_SEED=" + SEED);
        store = Store.at(location(), SupervisionProvider.NAME);
        store.migrate(SupervisionProvider.NAME, new SupervisionProvider().migrations());
        configure(LOW_THRESHOLDS);
        uninterrupted = new Surveillance(settings.published().thresholds(), List.of(), expected::add);
        restart();
    }

    String location() {
        return folder.resolve("supervision.db").toString();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void stopsAndCrashesChangeNoAlertAndNoState() {
        List<Timed> events = daysThatBreakManyRules();
        for (int from = 0; from < events.size(); ) {
            List<Timed> batch = events.subList(from, Math.min(events.size(), from + random.nextInt(1, 400)));
            if (random.nextInt(5) == 0) {
                assertThatThrownBy(() -> store.transact(t -> {
                            append(t, batch);
                            throw new ArithmeticException();
                        }))
                        .isInstanceOf(ArithmeticException.class);
            } else {
                commit(batch);
                from += batch.size();
            }
            if (random.nextInt(3) == 0) {
                restart();
                assertSameState();
            }
        }

        assertThat(raised).isEqualTo(expected);
        assertThat(expected.stream().map(Alert::rule).distinct()).hasSizeGreaterThanOrEqualTo(MIN_RULES);
    }

    @Test
    void aStartReadsNoEntryBeforeTheSavedState() {
        List<Timed> events = RandomTrading.events(random, 1, 1_800);
        List<Timed> morning = events.subList(0, 5_000);
        commit(morning);
        commit(events.subList(morning.size(), morning.size() + SAVE_EVERY_ENTRIES / 2));
        int deleted = store.transact(t -> t.update("DELETE FROM audit_body"));
        restart();

        assertThat(deleted).isEqualTo(1);
        assertSameState();
    }

    @Test
    void aStateThatCannotBeReadGivesWayToTheDaysReplay() {
        commit(RandomTrading.events(random, 1, 300).subList(0, 600));
        int changed = store.transact(t -> t.update("UPDATE surveillance_state SET state = substr(state, 1, 99)"));
        restart();

        assertThat(changed).isEqualTo(1);
        assertSameState();
    }

    @Test
    void aLoweredThresholdStillAlertsOnWhatHappensAfterTheRestart() throws IOException {
        List<Timed> events = RandomTrading.events(random, 1, 600);
        commit(events.subList(0, 700));
        commit(events.subList(700, 700 + SAVE_EVERY_ENTRIES - 20));
        configure("thresholds { china-cancels = 1 }");
        restart();
        raised.clear();
        commit(events.subList(700 + SAVE_EVERY_ENTRIES - 20, events.size()));

        assertThat(raised).anyMatch(alert -> "frequent_cancels".equals(alert.rule()));
    }

    private List<Timed> daysThatBreakManyRules() {
        for (int draw = 0; draw < MAX_DRAWS; draw++) {
            List<Timed> events = RandomTrading.events(random, 3, 700);
            List<Alert> alerts = new ArrayList<>();
            Surveillance probe = new Surveillance(settings.published().thresholds(), List.of(), alerts::add);
            for (Timed each : events) {
                probe = Replay.uses(each.event()) ? probe.apply(each.timeNs(), each.event()) : probe;
            }
            if (alerts.stream().map(Alert::rule).distinct().count() >= MIN_RULES) {
                return events;
            }
        }
        throw new AssertionError("no history breaks " + MIN_RULES + " rules");
    }

    private void configure(String text) throws IOException {
        settings = Settings.of(ConfigFile.readWithAnyKeys(Files.writeString(folder.resolve("service.conf"), text)));
    }

    private void restart() {
        journal = new Journal(settings, () -> 1, new SavedState(SAVE_EVERY_ENTRIES, 1));
        journal.onAlert((transaction, alert) -> transaction.afterCommit(() -> raised.add(alert)));
    }

    private void commit(List<Timed> batch) {
        store.transact(t -> append(t, batch));
        for (Timed each : batch) {
            uninterrupted =
                    Replay.uses(each.event()) ? uninterrupted.apply(each.timeNs(), each.event()) : uninterrupted;
        }
    }

    private Void append(Transaction transaction, List<Timed> batch) {
        batch.forEach(each -> journal.append(transaction, each.sequence(), each.timeNs(), each.event()));
        journal.saveIfDue(transaction);
        return null;
    }

    private void assertSameState() {
        List<String> actual = ObjectDump.of(store.transact(journal::surveillance));
        List<String> wanted = ObjectDump.of(uninterrupted);
        assertThat(actual).isEqualTo(wanted);
    }
}
