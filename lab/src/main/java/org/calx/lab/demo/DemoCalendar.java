package org.calx.lab.demo;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.ProductMonths;
import org.calx.operations.calendar.TradingHours;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.view.MarketView;

/**
 * The demo's calendar, in venue time: both markets trade Monday to Friday. From midnight on they collect orders for the opening auction,
 * and open at {@value #OPEN_PERCENT} % of the day. The settlement window begins at
 * {@value #SETTLEMENT_PERCENT} % of the day, for power with an auction, and they close at {@value #CLOSED_PERCENT} %.
 */
public final class DemoCalendar {
    static final int OPEN_PERCENT = 6;
    static final int SETTLEMENT_PERCENT = 80;
    static final int CLOSED_PERCENT = 92;

    static final String COMPUTE = "COMPUTE";
    static final String POWER = "POWER";

    /** A longer day opens at midnight without an auction: nobody waits minutes for the first trade. */
    private static final Duration LONGEST_WITH_AUCTION = Duration.ofMinutes(5);

    private static final Duration CALL = Duration.ofDays(1).dividedBy(20);
    private static final Duration LONGEST_CALL = Duration.ofMinutes(5);

    static final MarketCalendar MARKET = market(LocalTime.MIDNIGHT, Duration.ZERO);
    private static final MarketCalendar WITH_AUCTION = market(percent(OPEN_PERCENT), Duration.ZERO);
    private static final MarketCalendar WITH_TWO_AUCTIONS = market(percent(OPEN_PERCENT), CALL);

    private DemoCalendar() {}

    /** From midnight to the opening orders are collected for an auction. */
    private static MarketCalendar market(LocalTime opens, Duration closingCall) {
        return new MarketCalendar(
                ZoneOffset.UTC,
                new TradingHours(opens, percent(SETTLEMENT_PERCENT), percent(CLOSED_PERCENT)),
                EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
                Set.of(),
                Map.of(),
                Duration.ZERO,
                Duration.between(LocalTime.MIDNIGHT, opens),
                closingCall);
    }

    /** The hours of the markets, without what they list. */
    public static VenueCalendar ofMarkets() {
        return withProducts(Map.of(), 0);
    }

    /** @param dayNs real length of a day */
    static VenueCalendar withProducts(Map<String, ProductMonths> products, long dayNs) {
        boolean isLong = dayNs > LONGEST_WITH_AUCTION.toNanos();
        return new VenueCalendar(
                Map.of(COMPUTE, isLong ? MARKET : WITH_AUCTION, POWER, isLong ? MARKET : WITH_TWO_AUCTIONS), products);
    }

    /** How long a month whose price runs collects orders by itself, in venue time: as long as others can see it, and minutes in a long day. */
    static long volatilityCallNs(long dayNs) {
        boolean isLong = dayNs > LONGEST_WITH_AUCTION.toNanos();
        return (isLong ? LONGEST_CALL : CALL).toNanos();
    }

    /** Whether it is one of the demo's markets. */
    static boolean has(MarketView market) {
        return market.spec.code().equals(COMPUTE) || market.spec.code().equals(POWER);
    }

    private static LocalTime percent(int ofTheDay) {
        return LocalTime.ofSecondOfDay(Duration.ofDays(1).toSeconds() * ofTheDay / 100);
    }
}
