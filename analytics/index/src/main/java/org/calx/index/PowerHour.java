package org.calx.index;

import java.time.Instant;

/**
 * The day-ahead price of a delivery period, which lasts until the next: an hour or a quarter of one, longer where repeated prices are left out.
 *
 * @param start start of the period, a full quarter-hour UTC
 * @param zone bidding zone, for example {@code DE-LU}
 * @param priceMicros micro-euro per MWh; may be negative
 */
public record PowerHour(Instant start, String zone, long priceMicros) {}
