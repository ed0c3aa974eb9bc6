package org.calx.testkit.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.calx.api.event.ExchangeEvent.GapRecorded;
import org.calx.model.GapKind;

/** Checks how a service with a store takes a gap in its history. */
record GapAudit(ServiceVenue venue) {
    private static final Duration OUTAGE = Duration.ofSeconds(90);

    /** Any story's own numbers are below it, and the skipped ones end above it. */
    private static final long LOST_NUMBERS = 1_000_000;

    /** Tables whose {@code id} is an account's, a constant, or never leaves the store. */
    private static final Set<String> UNNUMBERED = Set.of("account", "saved_card", "hedge_book", "calx_outbox");

    void requireLoggedOutage() {
        venue.pass(Duration.ofSeconds(15));
        long fromS = venue.now().getEpochSecond();
        venue.stopFor(OUTAGE);
        if (venue.hosted.store != null) {
            assertThat(venue.mirror.venue().gaps().getLast())
                    .returns(GapKind.OUTAGE, GapRecorded::kind)
                    .returns(ServiceVenue.SENDER, GapRecorded::senderId);
            assertThat(venue.hosted.runtime.gaps().outages().real().endS(fromS, 10))
                    .isBetween(fromS + 99, fromS + 101);
        }
    }

    void requireNewNumbers(Runnable story) {
        if (venue.hosted.store != null) {
            venue.done(venue.gateway.recordLoss(GapKind.RESTORE, venue.mirror.logNowNs()));
            venue.work();
            venue.hosted.restart();
            List<String> before = lowNumbers();
            story.run();
            assertThat(lowNumbers())
                    .as("number new rows with Transaction.nextId")
                    .isSubsetOf(before);
        }
    }

    private List<String> lowNumbers() {
        return venue.hosted.store.transact(sql -> sql
                .query(
                        "SELECT t.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.name = 'id' AND c.type LIKE '%INT%'",
                        row -> row.getString(1))
                .stream()
                .filter(table -> !UNNUMBERED.contains(table))
                .flatMap(table -> sql
                        .query(
                                "SELECT id FROM " + table + " WHERE id < ?",
                                row -> table + " " + row.getLong(1),
                                LOST_NUMBERS)
                        .stream())
                .toList());
    }
}
