package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.calx.api.client.EventFeed;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.operations.day.HeldExpiry;
import org.calx.operations.manual.StatusQuery;
import org.calx.operations.manual.VenueStatus;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

class HeldExpiryTest {
    private static final LocalDate LAST_OF_THE_YEAR = LocalDate.of(2026, 12, 31);

    @Test
    void aMonthWithTooFewFixingsAlertsAndExpiresAfterApprovalWhileItsMarketGoesOn() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        VenueMirror mirror = new VenueMirror(Detail.LISTINGS);
        EventFeed events = venue.exchange.feed(0);
        venue.publishFixing(LAST_OF_THE_YEAR.minusDays(1));
        venue.startRunner();
        venue.runUntil("2026-12-31T22:10:00Z");
        venue.publishFixing(LAST_OF_THE_YEAR);

        venue.runUntil("2027-01-04T12:00:00Z");

        assertThat(venue.alerts)
                .satisfiesExactly(
                        waiting -> assertThat(waiting).contains("waits for the final fixing of 2026-12-31; 1 of 23"),
                        stopped -> assertThat(stopped)
                                .contains("stopped: 2 of 23 fixings are final and 19 are required")
                                .endsWith("final-settlement --instrument H100-31DEC26 --fixings 2"));
        assertThat(venue.steps())
                .endsWith("2027-01-03T23:00Z 2027-01-04 open")
                .noneMatch(step -> step.contains("expire"));
        while (events.poll(mirror, 100) > 0) {
            // Until nothing is left.
        }
        assertThat(StatusQuery.ask(mirror, RunVenue.CALENDAR, venue.exchange::feed)
                        .heldExpiries())
                .extracting(HeldExpiry::instrument)
                .containsExactly("H100-31DEC26");

        venue.done(venue.operator.approveFinalSettlement(1, 2));
        venue.runUntil("2027-01-04T22:10:00Z");

        assertThat(venue.steps()).contains("2027-01-04T22:00Z expire 1");
    }

    @Test
    void theLastFixingsCorrectionWindowIsNoProblemUntilItIsOver() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR.minusDays(1));
        venue.done(venue.operator.publishFixing(new Fixing(
                RunVenue.PRODUCT, (int) LAST_OF_THE_YEAR.toEpochDay(), 2_500_000, 5, FixingStatus.PRELIMINARY)));
        venue.startRunner();
        venue.runUntil("2026-12-31T22:10:00Z");
        VenueMirror mirror = new VenueMirror(Detail.LISTINGS);
        EventFeed events = venue.exchange.feed(0);
        while (events.poll(mirror, 100) > 0) {
            // Until nothing is left.
        }

        VenueStatus status = StatusQuery.ofMirror(mirror, RunVenue.CALENDAR);

        assertThat(status.markets().getFirst().next().orElseThrow().overdue()).isFalse();
        HeldExpiry held = status.heldExpiries().getFirst();
        assertThat(held.isLate(Instant.parse("2027-01-01T20:00:00Z"))).isFalse();
        assertThat(held.isLate(Instant.parse("2027-01-02T00:00:00Z"))).isTrue();
    }

    /** The wait is no longer a usual one then, so the status would fail until the next try. */
    @Test
    void aMonthExpiresAsSoonAsItsLastFixingIsFinal() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR.minusDays(1));
        venue.done(venue.operator.publishFixing(new Fixing(
                RunVenue.PRODUCT, (int) LAST_OF_THE_YEAR.toEpochDay(), 2_500_000, 5, FixingStatus.PRELIMINARY)));
        venue.startRunner();
        venue.runUntil("2026-12-31T22:10:00Z");
        assertThat(venue.steps()).noneMatch(step -> step.contains("expire"));

        venue.publishFixing(LAST_OF_THE_YEAR);
        venue.pass(Duration.ofSeconds(1));

        assertThat(venue.steps()).contains("2026-12-31T22:10:01Z expire 1");
    }

    @Test
    void aPreliminaryFixingInMidMonthIsNamed() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        LocalDate first = LAST_OF_THE_YEAR.withDayOfMonth(1);
        venue.done(venue.operator.publishFixing(
                new Fixing(RunVenue.PRODUCT, (int) first.toEpochDay(), 2_500_000, 5, FixingStatus.PRELIMINARY)));
        venue.publishFixings(first.plusDays(1), LAST_OF_THE_YEAR);
        venue.startRunner();

        venue.runUntil("2026-12-31T22:10:00Z");

        assertThat(venue.alerts).singleElement().asString().contains("preliminary fixings of [2026-12-01]");
    }
}
