package org.calx.supervision.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.supervision.service.SupervisedVenue.DATE;
import static org.calx.supervision.service.SupervisedVenue.TRADER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.model.Side;
import org.calx.service.store.Store;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.LogCheck;
import org.calx.supervision.audit.Receipt;
import org.calx.supervision.audit.internal.ColdSegments;
import org.calx.supervision.history.Dimension;
import org.calx.supervision.report.Reports;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A closed business date that leaves the store. A restart closes its segment, and the next date's orders follow it. */
class ColdLogTest {
    private static final long HOUR_NS = Duration.ofHours(1).toNanos();

    @TempDir
    Path folder;

    private String location;
    private SupervisedVenue venue;
    private List<Map<Dimension, String>> records;

    @BeforeEach
    void closeADay() throws IOException {
        location = location();
        venue = new SupervisedVenue(
                Files.createDirectory(folder.resolve("venue")), "tiers = true, store = \"" + location + "\"");
        venue.order(SmallVenue.TRADER_ACCOUNT, Side.BUY, 251, 2);
        venue.work();
        venue.restart();
        venue.nextDay();
        for (int i = 0; i < 80; i++) {
            venue.cancel(venue.makerOrder(Side.BUY, 240, 1));
        }
        Poll.until("the cold file", () -> {
            venue.work();
            return count("audit_cold") > 0;
        });
        records = records(venue.store);
    }

    String location() {
        return "supervision.db";
    }

    @AfterEach
    void close() {
        venue.close();
    }

    @Test
    void aColdDayIsReportedProvedAndErasedAsBefore() throws IOException {
        assertThat(count("audit_body")).as("for an hour the store has it too").isPositive();
        passAnHour();
        assertThat(count("audit_body")).isZero();
        venue.restart();

        assertThat(records(venue.store)).isNotEmpty().isEqualTo(records);
        assertThat(Receipt.parse(venue.call(TRADER, "get_receipts", "kind", "trade", "id", 1)
                                .at("/receipts/0")
                                .asString())
                        .verify(venue.store.transact(Published::verifierKey), List.of()))
                .containsEntry("priceTicks", "251");
        long opened = venue.store
                .transact(t -> AuditLog.find(t, AuditLog.Key.PERSON, SmallVenue.TRADER_ACCOUNT))
                .getFirst()
                .leaf();
        venue.store.transact(t -> AuditLog.erase(t, SmallVenue.TRADER_ACCOUNT));
        assertThat(venue.store
                        .transact(t -> AuditLog.get(t, opened))
                        .orElseThrow()
                        .entry()
                        .fields())
                .containsEntry("event", "AccountOpened")
                .doesNotContainKey("name");

        venue.store.close();
        String place = Store.isUrl(location)
                ? location
                : Files.move(folder.resolve("venue"), folder.resolve("moved"))
                        .resolve(location)
                        .toString();
        try (Store store = Published.open(place)) {
            assertThat(LogCheck.run(store, store.transact(Published::verifierKey), List.of()))
                    .isEmpty();
        }
    }

    @Test
    void aFileThatIsLostWithinTheHourIsWrittenAgain() throws IOException {
        Files.delete(coldFile());
        passAnHour();
        assertThat(count("audit_body")).isPositive();
        passAnHour();

        assertThat(count("audit_body")).isZero();
        assertThat(records(venue.store)).isEqualTo(records);
    }

    @Test
    void aFileThatIsDamagedWithinTheHourIsWrittenAgainAndLaterIsNamed() throws IOException {
        Path file = coldFile();
        Files.write(file, new byte[(int) Files.size(file)]);
        passAnHour();
        passAnHour();
        assertThat(count("audit_body")).isZero();
        assertThat(records(venue.store)).isEqualTo(records);

        Files.write(file, new byte[(int) Files.size(file)]);
        assertThatThrownBy(() -> records(venue.store)).hasMessageContaining(file + " is damaged");
    }

    @Test
    void aFileThatIsLostLaterIsNamedAndStopsNothingElse() throws IOException {
        passAnHour();
        Path file = coldFile();
        Files.delete(file);
        venue.restart();

        assertThat(venue.traderMayTrade()).isTrue();
        assertThatThrownBy(() -> venue.call(TRADER, "get_receipts", "kind", "trade", "id", 1))
                .hasMessageContaining("cannot be read now")
                .hasMessageNotContaining(folder.toString());
        assertThatThrownBy(() -> records(venue.store)).hasMessageContaining(file + " is missing");
        assertThat(LogCheck.run(venue.store, venue.store.transact(Published::verifierKey), List.of()))
                .hasValueSatisfying(damage -> assertThat(damage.reason()).contains(file + " is missing"));
    }

    private void passAnHour() {
        ColdSegments cold = new ColdSegments(Runnable::run);
        for (long nowNs : new long[] {0, 0, HOUR_NS, HOUR_NS, HOUR_NS, HOUR_NS}) {
            venue.store.transact(t -> {
                cold.work(t, t.number(SavedState.DAY_LEAF), nowNs);
                return null;
            });
        }
    }

    private Path coldFile() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("venue/cold/supervision/audit"))) {
            return files.findFirst().orElseThrow();
        }
    }

    private long count(String table) {
        return venue.store.transact(t -> t.number("SELECT COUNT(*) FROM " + table));
    }

    private static List<Map<Dimension, String>> records(Store store) {
        List<Map<Dimension, String>> all = new ArrayList<>();
        new Reports(store, store.transact(t -> Published.read(t).parties(t))).orderRecords(DATE, all::add);
        return all;
    }
}
