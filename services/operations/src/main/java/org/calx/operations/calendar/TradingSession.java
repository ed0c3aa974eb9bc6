package org.calx.operations.calendar;

import java.time.Instant;

/**
 * The trading of one business date, in venue time.
 *
 * @param opens beginning of continuous trading
 * @param settlement beginning of the settlement window, in which trading goes on
 * @param closes end of trading; the date is settled after it
 */
public record TradingSession(Instant opens, Instant settlement, Instant closes) {}
