package org.calx.index.power;

/** A block of delivery hours in local time. */
public enum PowerBlock {
    /** All hours. */
    BASE,
    /** The zone's peak hours, usually 08:00 to 20:00 from Monday to Friday, without the holidays given. */
    PEAK,
    /** All that is not {@link #PEAK}. */
    OFFPEAK;

    boolean contains(boolean isPeak) {
        return this == BASE || (this == PEAK) == isPeak;
    }

    /** Minutes of the block on a day. */
    int minutesOf(int dayMinutes, int peakMinutes) {
        return switch (this) {
            case BASE -> dayMinutes;
            case PEAK -> peakMinutes;
            case OFFPEAK -> dayMinutes - peakMinutes;
        };
    }
}
