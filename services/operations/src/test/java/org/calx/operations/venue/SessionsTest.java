package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.MarketSessions;
import org.calx.operations.calendar.MarketSessions.Span;
import org.calx.operations.calendar.MonthsAhead;
import org.calx.operations.calendar.TradingHours;
import org.calx.operations.calendar.VenueCalendar;
import org.junit.jupiter.api.Test;

/** Shanghai is eight hours ahead of UTC. Tuesday 2026-12-29 is a holiday here. */
class SessionsTest {
    private static final LocalDate MONDAY = LocalDate.of(2026, 12, 28);
    private static final MarketCalendar SHANGHAI = new MarketCalendar(
            ZoneId.of("Asia/Shanghai"),
            new TradingHours(LocalTime.of(9, 0), LocalTime.of(14, 45), LocalTime.of(15, 0)),
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
            Set.of(MONDAY.plusDays(1)),
            Map.of(
                    MONDAY.plusDays(3),
                    new TradingHours(LocalTime.of(9, 0), LocalTime.of(11, 15), LocalTime.of(11, 30))),
            Duration.ofMinutes(30),
            Duration.ofMinutes(5));
    private static final MarketSessions SESSIONS = new MarketSessions(
            List.of(span("10:15", "10:30"), span("11:30", "13:30")), Optional.of(span("21:00", "01:00")));

    private static Span span(String from, String to) {
        return new Span(LocalTime.parse(from), LocalTime.parse(to));
    }

    private static RunVenue start(String now) {
        RunVenue venue = new RunVenue(Instant.parse(now), MONDAY);
        venue.sessions = Map.of("COMPUTE", SESSIONS);
        startRunner(venue);
        return venue;
    }

    private static void startRunner(RunVenue venue) {
        venue.startRunner(new VenueCalendar(
                Map.of("COMPUTE", SHANGHAI), Map.of("H100", new MonthsAhead(SHANGHAI, 1, 730, 2_500_000))));
    }

    @Test
    void fridayNightBelongsToMondayAndNoNightPrecedesAHoliday() {
        RunVenue venue = start("2026-12-25T08:00:00Z");

        venue.runUntil("2026-12-30T01:30:00Z");

        assertThat(venue.steps())
                .containsExactly(
                        "2026-12-25T12:25Z list H100-31DEC26",
                        "2026-12-25T12:55Z 2026-12-28 auction",
                        "2026-12-25T13:00Z 2026-12-28 open",
                        "2026-12-25T17:00Z 2026-12-28 closed",
                        "2026-12-28T00:55Z 2026-12-28 auction",
                        "2026-12-28T01:00Z 2026-12-28 open",
                        "2026-12-28T02:15Z 2026-12-28 closed",
                        "2026-12-28T02:30Z 2026-12-28 open",
                        "2026-12-28T03:30Z 2026-12-28 closed",
                        "2026-12-28T05:30Z 2026-12-28 open",
                        "2026-12-28T06:45Z 2026-12-28 closing",
                        "2026-12-28T07:00Z 2026-12-28 closed",
                        "2026-12-28T07:00Z settle 1",
                        "2026-12-30T00:25Z 2026-12-30 closed",
                        "2026-12-30T00:55Z 2026-12-30 auction",
                        "2026-12-30T01:00Z 2026-12-30 open");
        assertThat(venue.refused).isEmpty();
    }

    @Test
    void aRunnerThatStartsInABreakWaitsForItsEnd() {
        RunVenue venue = start("2026-12-28T04:00:00Z");

        venue.runUntil("2026-12-28T06:00:00Z");

        assertThat(venue.steps()).last().isEqualTo("2026-12-28T05:30Z 2026-12-28 open");
        assertThat(venue.steps()).hasSize(2);
    }

    @Test
    void aCallThatTheRunnerLeftUntilABreakEndsWithTheBreak() {
        RunVenue venue = start("2026-12-28T00:30:00Z");
        venue.runUntil("2026-12-28T00:55:00Z");
        venue.stopRunner();
        venue.runUntil("2026-12-28T04:00:00Z");
        startRunner(venue);
        venue.runUntil("2026-12-28T06:00:00Z");

        assertThat(venue.steps()).endsWith("2026-12-28T00:55Z 2026-12-28 auction", "2026-12-28T05:30Z 2026-12-28 open");
    }

    @Test
    void aMarketThatTheRunnerLeftOpenIsClosedForTheRestOfABreak() {
        RunVenue venue = start("2026-12-28T03:00:00Z");
        venue.runUntil("2026-12-28T03:10:00Z");
        venue.stopRunner();
        venue.runUntil("2026-12-28T04:00:00Z");
        startRunner(venue);
        venue.runUntil("2026-12-28T06:00:00Z");

        assertThat(venue.steps()).endsWith("2026-12-28T04:00Z 2026-12-28 closed", "2026-12-28T05:30Z 2026-12-28 open");
        assertThat(venue.refused).isEmpty();
    }

    @Test
    void anEarlyCloseDropsTheBreaksAfterIt() {
        assertThat(SESSIONS.periods(SHANGHAI, MONDAY.plusDays(3)))
                .extracting(period -> period.closes().toString())
                .containsExactly("2026-12-30T17:00:00Z", "2026-12-31T02:15:00Z", "2026-12-31T03:30:00Z");
    }

    @Test
    void sessionsMustFitTheHours() {
        SESSIONS.checkBreaks(SHANGHAI);
        SESSIONS.checkNight(SHANGHAI);
        for (Span wrong : List.of(span("08:00", "09:30"), span("14:00", "14:50"), span("11:00", "10:00"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new MarketSessions(List.of(wrong), Optional.empty()).checkBreaks(SHANGHAI));
        }
        for (Span wrong : List.of(span("14:00", "23:00"), span("21:00", "09:30"), span("01:00", "02:00"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new MarketSessions(List.of(), Optional.of(wrong)).checkNight(SHANGHAI));
        }
    }
}
