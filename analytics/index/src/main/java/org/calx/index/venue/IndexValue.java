package org.calx.index.venue;

import java.time.LocalDate;

/**
 * A benchmark's value that contracts may settle on.
 *
 * @param priceMicros per GPU-hour or MWh
 * @param contributors providers, or for power hours; 0 if an earlier value stands in
 */
public record IndexValue(String index, LocalDate date, long priceMicros, int contributors) {}
