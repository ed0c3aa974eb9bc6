package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.api.client.OrderRequest;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.ExerciseStyle;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.operations.calendar.FutureOptions;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.MonthsAhead;
import org.calx.operations.calendar.OptionStrikes;
import org.calx.operations.calendar.SpreadMonths;
import org.calx.operations.calendar.StripsAhead;
import org.calx.operations.calendar.TradingHours;
import org.calx.operations.calendar.VenueCalendar;
import org.junit.jupiter.api.Test;

/** A venue's days by the calendar: instruments 1, 2 and 3 are its December, January and February. */
class CalendarDayTest {
    private static final LocalDate WEDNESDAY = LocalDate.of(2026, 12, 23);
    private static final LocalDate LAST_OF_THE_YEAR = LocalDate.of(2026, 12, 31);

    @Test
    void marketsOpenSettleAndCloseByTheirOwnClockAndKeepTheirHolidays() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner();

        venue.runUntil("2026-12-28T12:00:00Z");

        assertThat(venue.steps())
                .containsExactly(
                        "2026-12-22T22:30Z list H100-31DEC26",
                        "2026-12-22T22:30Z list H100-29JAN27",
                        "2026-12-22T23:00Z 2026-12-23 open",
                        "2026-12-23T21:45Z 2026-12-23 closing",
                        "2026-12-23T22:00Z 2026-12-23 closed",
                        "2026-12-23T22:00Z settle 1",
                        "2026-12-23T22:00Z settle 2",
                        "2026-12-23T22:30Z 2026-12-24 closed",
                        "2026-12-23T23:00Z 2026-12-24 open",
                        "2026-12-24T18:00Z 2026-12-24 closing",
                        "2026-12-24T18:15Z 2026-12-24 closed",
                        "2026-12-24T18:15Z settle 1",
                        "2026-12-24T18:15Z settle 2",
                        "2026-12-27T22:30Z 2026-12-28 closed",
                        "2026-12-27T23:00Z 2026-12-28 open");
        assertThat(venue.refused).isEmpty();
    }

    /** The 29th is the third business date before 2027. The months are instruments 1 to 16, the quarters 17 to 20, the year is 21. */
    @Test
    void quartersAndYearsAreListedAndCascadeThreeDatesBeforeTheyBegin() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-27T12:00:00Z"), LocalDate.of(2026, 12, 28));
        MonthsAhead months = new MonthsAhead(
                RunVenue.COMPUTE,
                16,
                730,
                2_500_000,
                OptionStrikes.NONE,
                SpreadMonths.NONE,
                false,
                new StripsAhead(4, 1));
        venue.startRunner(new VenueCalendar(RunVenue.CALENDAR.markets(), Map.of("H100", months)));
        venue.runUntil("2026-12-28T12:00:00Z");
        for (int id = 1; id <= 21; id++) {
            venue.done(venue.operator.setRiskArray(id, 1, ScenarioArray.ofFuture(219_000_000)));
        }
        venue.runUntil("2026-12-30T12:00:00Z");

        assertThat(venue.steps())
                .filteredOn(step -> step.matches(".*(-[QY]|expire).*"))
                .containsExactly(
                        "2026-12-27T22:30Z list H100-Q1.27",
                        "2026-12-27T22:30Z list H100-Q2.27",
                        "2026-12-27T22:30Z list H100-Q3.27",
                        "2026-12-27T22:30Z list H100-Q4.27",
                        "2026-12-27T22:30Z list H100-Y27",
                        "2026-12-29T22:00Z expire 21",
                        "2026-12-29T22:00Z expire 17",
                        "2026-12-29T22:30Z list H100-Q1.28");
        assertThat(venue.refused).isEmpty();
    }

    /** December is instrument 1, January 2 and February 3; the calls and puts on January are 4 and 5. */
    @Test
    void optionsIntoAMonthAreListedAndEndWithTheMonthBeforeIt() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-29T12:00:00Z"), LocalDate.of(2026, 12, 30));
        MonthsAhead months = new MonthsAhead(
                RunVenue.COMPUTE,
                3,
                730,
                2_500_000,
                OptionStrikes.NONE,
                SpreadMonths.NONE,
                false,
                StripsAhead.NONE,
                new FutureOptions(new OptionStrikes(1, 0, 100_000), ExerciseStyle.EUROPEAN));
        venue.startRunner(new VenueCalendar(RunVenue.CALENDAR.markets(), Map.of("H100", months)));
        venue.runUntil("2026-12-31T12:00:00Z");
        venue.done(venue.operator.setRiskArray(2, 1, ScenarioArray.ofFuture(219_000_000)));
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR);
        venue.runUntil("2027-01-04T12:00:00Z");

        assertThat(venue.steps())
                .filteredOn(step -> step.matches(".*(-[CP]|expire [45])"))
                .extracting(step -> step.substring(0, "2026-12-29".length()) + step.substring(step.indexOf(' ')))
                .containsExactly(
                        "2026-12-29 list H100.JAN27-31DEC26-2d5-C",
                        "2026-12-29 list H100.JAN27-31DEC26-2d5-P",
                        "2026-12-31 expire 4",
                        "2026-12-31 expire 5",
                        "2027-01-03 list H100.FEB27-29JAN27-2d5-C",
                        "2027-01-03 list H100.FEB27-29JAN27-2d5-P");
        assertThat(venue.refused).isEmpty();
    }

    @Test
    void aMarketThatOpensWhenItClosesTradesAroundTheClock() {
        MarketCalendar always = new MarketCalendar(
                ZoneOffset.UTC,
                new TradingHours(LocalTime.of(8, 0), LocalTime.of(7, 30), LocalTime.of(8, 0)),
                EnumSet.allOf(DayOfWeek.class),
                Set.of(),
                Map.of(),
                Duration.ZERO,
                Duration.ZERO);
        RunVenue venue = new RunVenue(Instant.parse("2026-12-25T12:00:00Z"), LocalDate.of(2026, 12, 26));
        venue.startRunner(new VenueCalendar(
                Map.of("COMPUTE", always), Map.of("H100", new MonthsAhead(always, 1, 730, 2_500_000))));
        venue.runUntil("2026-12-26T12:00:00Z");

        assertThat(venue.steps())
                .endsWith(
                        "2026-12-26T07:30Z 2026-12-26 closing",
                        "2026-12-26T08:00Z 2026-12-26 closed",
                        "2026-12-26T08:00Z settle 1",
                        "2026-12-26T08:00Z 2026-12-27 closed",
                        "2026-12-26T08:00Z 2026-12-27 open");
        assertThat(venue.refused).isEmpty();
    }

    /** Margin rises after the first look, at 03:00 UTC; the second is at 17:00, and the timer takes it at the next step of this clock. */
    @Test
    void accountsAreCalledAtTheCalendarsTimes() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.done(venue.operator.setMarginCallTime(Duration.ofHours(8).toNanos()));
        venue.startRunner(new VenueCalendar(
                RunVenue.CALENDAR.markets(),
                RunVenue.CALENDAR.products(),
                Map.of("COMPUTE", List.of(LocalTime.of(21, 0), LocalTime.of(11, 0)))));
        venue.runUntil("2026-12-23T04:00:00Z");
        venue.done(venue.operator.openAccount(1, "dora"));
        venue.done(venue.operator.deposit(1, Currency.USD, 300_000_000));
        venue.done(venue.operator.setRiskArray(1, 1, ScenarioArray.ofFuture(219_000_000)));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(1, 1, Side.BUY, 250, 1)));
        venue.done(venue.operator.setRiskArray(1, 2, ScenarioArray.ofFuture(438_000_000)));
        venue.runUntil("2026-12-23T18:00:00Z");

        assertThat(venue.steps()).endsWith("2026-12-22T23:00Z 2026-12-23 open", "2026-12-23T17:05Z call 1");
    }

    @Test
    void neighbouringMonthsHaveSpreads() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner(RunVenue.WITH_SPREADS);
        venue.runUntil("2026-12-24T22:40:00Z");
        assertThat(venue.steps())
                .startsWith(
                        "2026-12-22T22:30Z list H100-31DEC26",
                        "2026-12-22T22:30Z list H100-29JAN27",
                        "2026-12-22T22:30Z list H100-26FEB27",
                        "2026-12-22T22:30Z list BASE-31DEC26",
                        "2026-12-22T22:30Z list H100-31DEC26_29JAN27",
                        "2026-12-22T22:30Z list H100_BASE-31DEC26",
                        "2026-12-22T22:30Z list H100-29JAN27_26FEB27",
                        "2026-12-22T23:00Z 2026-12-23 open")
                .doesNotContain("2026-12-23T22:00Z settle 5");
        assertThat(venue.refused).isEmpty();
    }

    /**
     * The first date of a week is run late, so that its contract begins a day later. December 2026 has 22 dates, of which 17 are left on the 8th
     * and 13 on the 14th; from the 28th on there are fewer than five.
     */
    @Test
    void eachWeekHasAFutureOnTheRestOfTheMonth() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-03T12:00:00Z"), LocalDate.of(2026, 12, 4));
        venue.startRunner(RunVenue.WITH_RESTS);
        venue.runUntil("2026-12-04T23:00:00Z");
        venue.stopRunner();
        venue.runUntil("2026-12-08T12:00:00Z");
        venue.startRunner(RunVenue.WITH_RESTS);
        venue.runUntil("2026-12-29T12:00:00Z");
        assertThat(venue.steps().stream()
                        .filter(step -> step.contains("list"))
                        .map(step -> step.replaceFirst(".* ", "")))
                .containsExactly("H100-31DEC26", "H100.8DEC-31DEC26", "H100.14DEC-31DEC26", "H100.21DEC-31DEC26");
        assertThat(venue.refused).isEmpty();
    }

    /** The index of the second date comes too late: that date has no funding. */
    @Test
    void aPerpetualIsListedOnceAndFundedWhenItsIndexIsFixed() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner(RunVenue.WITH_PERPETUAL);
        venue.runUntil("2026-12-23T22:10:00Z");
        venue.publishFixing(RunVenue.PERPETUAL_PRODUCT, WEDNESDAY);
        venue.runUntil("2026-12-27T23:00:00Z");
        assertThat(venue.steps())
                .containsExactly(
                        "2026-12-22T22:30Z list H100-PERPETUAL",
                        "2026-12-22T23:00Z 2026-12-23 open",
                        "2026-12-23T21:45Z 2026-12-23 closing",
                        "2026-12-23T22:00Z 2026-12-23 closed",
                        "2026-12-23T22:00Z settle 1",
                        "2026-12-23T22:15Z fund 1",
                        "2026-12-23T22:30Z 2026-12-24 closed",
                        "2026-12-23T23:00Z 2026-12-24 open",
                        "2026-12-24T18:00Z 2026-12-24 closing",
                        "2026-12-24T18:15Z 2026-12-24 closed",
                        "2026-12-24T18:15Z settle 1",
                        "2026-12-27T22:30Z 2026-12-28 closed",
                        "2026-12-27T23:00Z 2026-12-28 open");
        assertThat(venue.refused).isEmpty();
    }

    /** Who comes late opens without a call. */
    @Test
    void aDayMayBeginAndEndWithAnAuction() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner(RunVenue.WITH_CALLS);
        venue.runUntil("2026-12-23T22:10:00Z");
        assertThat(venue.steps())
                .startsWith(
                        "2026-12-22T22:20Z list H100-31DEC26",
                        "2026-12-22T22:20Z list H100-29JAN27",
                        "2026-12-22T22:50Z 2026-12-23 auction",
                        "2026-12-22T23:00Z 2026-12-23 open",
                        "2026-12-23T21:40Z 2026-12-23 auction",
                        "2026-12-23T21:45Z 2026-12-23 closing");
        venue.stopRunner();
        venue.runUntil("2026-12-24T12:00:00Z");
        venue.startRunner(RunVenue.WITH_CALLS);
        venue.runUntil("2026-12-24T12:05:00Z");
        assertThat(venue.steps()).endsWith("2026-12-24T12:00Z 2026-12-24 closed", "2026-12-24T12:00Z 2026-12-24 open");
    }

    @Test
    void aMonthExpiresWhenItsFixingsAreThereAndTheNextIsListed() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        venue.startRunner();

        venue.runUntil("2026-12-31T22:10:00Z");
        assertThat(venue.refused).containsExactly("COMPUTE 2026-12-31 expire H100-31DEC26: FIXING_MISSING");
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR);
        venue.runUntil("2027-01-04T00:00:00Z");

        assertThat(venue.steps())
                .endsWith(
                        "2026-12-31T22:00Z 2026-12-31 closed",
                        "2026-12-31T22:00Z settle 1",
                        "2026-12-31T22:00Z settle 2",
                        "2026-12-31T22:15Z expire 1",
                        "2027-01-03T22:30Z 2027-01-04 closed",
                        "2027-01-03T22:30Z list H100-26FEB27",
                        "2027-01-03T23:00Z 2027-01-04 open");
    }

    @Test
    void datesThatNobodyRanAreSettledInTurnWithoutOpening() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner();
        venue.runUntil("2026-12-23T12:00:00Z");
        int before = venue.steps().size();
        venue.stopRunner();
        venue.runUntil("2026-12-29T12:00:00Z");

        venue.startRunner();
        venue.runUntil("2026-12-29T12:00:00Z");

        assertThat(venue.steps().subList(before, venue.steps().size()))
                .allMatch(step -> step.startsWith("2026-12-29T12:00Z "))
                .extracting(step -> step.substring(18))
                .containsExactly(
                        "2026-12-23 closed",
                        "settle 1",
                        "settle 2",
                        "2026-12-24 closed",
                        "settle 1",
                        "settle 2",
                        "2026-12-28 closed",
                        "settle 1",
                        "settle 2",
                        "2026-12-29 closed",
                        "2026-12-29 open");
    }

    @Test
    void aHaltedMarketIsNotMovedOnAndCatchesUpWhenTheHaltIsLifted() {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-22T12:00:00Z"), WEDNESDAY);
        venue.startRunner();
        venue.runUntil("2026-12-23T12:00:00Z");
        int day = (int) WEDNESDAY.toEpochDay();
        venue.done(venue.operator.setMarketPhase(RunVenue.MARKET, day, MarketPhase.HALTED));

        venue.runUntil("2026-12-23T23:30:00Z");
        assertThat(venue.steps()).endsWith("2026-12-23T12:00Z 2026-12-23 halted");

        venue.done(venue.operator.setMarketPhase(RunVenue.MARKET, day, MarketPhase.OPEN));
        venue.runUntil("2026-12-23T23:35:00Z");
        assertThat(venue.steps())
                .endsWith(
                        "2026-12-23T23:30Z 2026-12-23 open",
                        "2026-12-23T23:35Z 2026-12-23 closed",
                        "2026-12-23T23:35Z settle 1",
                        "2026-12-23T23:35Z settle 2",
                        "2026-12-23T23:35Z 2026-12-24 closed",
                        "2026-12-23T23:35Z 2026-12-24 open");
    }

    /** Killed at each command in turn, once before it reaches the exchange and once after. */
    @Test
    void aRunnerKilledAtAnyPlaceLeavesNothingOutAndDoesNothingTwice() {
        List<String> undisturbed = days(Integer.MAX_VALUE, false);
        assertThat(undisturbed).hasSizeGreaterThan(10).anyMatch(step -> step.contains("expire"));

        for (boolean isCarriedOut : new boolean[] {false, true}) {
            // The first command asks for the state.
            for (int command = 1; command <= undisturbed.size(); command++) {
                assertThat(days(command, isCarriedOut))
                        .as("killed at command %d, which was carried out: %s", command, isCarriedOut)
                        .isEqualTo(undisturbed);
            }
        }
    }

    private static List<String> days(int killedAt, boolean isCarriedOut) {
        RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR);
        venue.startRunnerThatDies(killedAt, isCarriedOut);
        try {
            venue.runUntil("2027-01-04T00:00:00Z");
        } catch (RunVenue.Killed killed) {
            venue.startRunner();
            venue.runUntil("2027-01-04T00:00:00Z");
        }
        return venue.steps();
    }
}
