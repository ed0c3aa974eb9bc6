package org.calx.operations.calendar;

/**
 * How many quarters and years of a product trade at a time, as far as their parts are listed.
 *
 * @param quarters 0 for none
 * @param years 0 for none
 */
public record StripsAhead(int quarters, int years) {
    /** Months alone. */
    public static final StripsAhead NONE = new StripsAhead(0, 0);
}
