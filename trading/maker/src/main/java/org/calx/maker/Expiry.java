package org.calx.maker;

import java.time.LocalDate;

/**
 * Which month it is, in the same words at every venue.
 *
 * @param product its code
 * @param lastDay of trading, days since 1970-01-01
 */
public record Expiry(String product, int lastDay) {
    /** Of a recording that does not tell. */
    public static final Expiry UNKNOWN = new Expiry("?", 0);

    /** Stands for every month. */
    static final String ALL = "all";

    /** Such as {@code H100-2027-03-31}. */
    public String name() {
        return product + "-" + LocalDate.ofEpochDay(lastDay);
    }

    /** @param months {@link #ALL}, or whole parts that a name begins with: {@code H100}, {@code H100-2027-03} */
    boolean isAmong(String months) {
        return ALL.equals(months) || (name() + "-").startsWith(months + "-");
    }
}
