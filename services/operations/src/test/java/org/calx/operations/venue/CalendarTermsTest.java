package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.operations.internal.CalendarTerms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** December is instrument 1. It closes on the 31st at 22:00 UTC, and the market opens again on 3 January at 23:00. */
class CalendarTermsTest {
    private static final LocalDate LAST = LocalDate.of(2026, 12, 31);

    private final RunVenue venue = new RunVenue(Instant.parse("2026-12-29T12:00:00Z"), LAST.minusDays(1));

    @BeforeEach
    void start() {
        restart(Optional.empty());
        venue.runUntil("2026-12-30T12:00:00Z");
    }

    @Test
    void theNextDateWaitsForAFixingThatComesInItsPreparation() {
        venue.runUntil("2027-01-03T22:45:00Z");
        publishDecember();
        venue.runUntil("2027-01-03T23:00:00Z");

        assertThat(steps()).containsSubsequence("expire 1", "2027-01-04 closed", "2027-01-04 open");
    }

    @Test
    void afterAnOutageTheMonthExpiresBeforeTheOpen() {
        venue.runUntil("2026-12-31T23:00:00Z");
        venue.pass(Duration.ofHours(73));
        publishDecember();
        venue.pass(Duration.ofSeconds(61));

        assertThat(steps()).containsSubsequence("expire 1", "2027-01-04 open");
    }

    @Test
    void missingFixingsDoNotDelayTheOpen() {
        venue.runUntil("2027-01-03T22:55:00Z");
        venue.pass(Duration.ofMinutes(2));
        venue.pass(Duration.ofMinutes(3));

        assertThat(venue.steps()).endsWith("2027-01-03T23:00Z 2027-01-04 open");
        assertThat(steps()).doesNotContain("expire 1");
    }

    @Test
    void aLastTradingDayThatBecomesAHolidayIsSettledWithoutOpening() {
        MarketCalendar usual = RunVenue.COMPUTE;
        MarketCalendar later = new MarketCalendar(
                usual.zone(),
                usual.hours(),
                usual.days(),
                Set.of(LAST, LAST.plusDays(1)),
                Map.of(),
                usual.preparation());
        venue.startRunner(new VenueCalendar(Map.of("COMPUTE", later), RunVenue.CALENDAR.products()));
        venue.runUntil("2026-12-31T22:00:00Z");
        publishDecember();
        venue.runUntil("2027-01-03T23:00:00Z");

        assertThat(steps())
                .containsSubsequence("2026-12-31 closed", "settle 1", "expire 1", "2027-01-04 open")
                .doesNotContain("2026-12-31 open");
    }

    @Test
    void theMarketStaysClosedAfterItsCalendarUntilThatIsExtended() {
        restart(Optional.of(LAST));
        venue.runUntil("2026-12-31T12:00:00Z");
        publishDecember();
        venue.runUntil("2027-01-05T12:00:00Z");
        assertThat(steps()).endsWith("expire 1");

        restart(Optional.of(LAST.plusYears(1)));
        venue.runUntil("2027-01-05T12:10:00Z");
        assertThat(steps()).endsWith("2027-01-05 open").doesNotContain("2027-01-04 open");
    }

    private void restart(Optional<LocalDate> lastDate) {
        venue.terms = Map.of("COMPUTE", new CalendarTerms(lastDate, true));
        venue.startRunner();
    }

    private void publishDecember() {
        venue.publishFixings(LAST.withDayOfMonth(1), LAST);
    }

    /** Without their times. */
    private List<String> steps() {
        return venue.steps().stream()
                .map(step -> step.substring(step.indexOf(' ') + 1))
                .toList();
    }
}
