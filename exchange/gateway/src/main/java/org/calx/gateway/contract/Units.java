package org.calx.gateway.contract;

/** The units of fields. */
final class Units {
    static final String TIMESTAMP = "ms since 1970-01-01";
    static final String VENUE_TIME = "ms since 1970-01-01, venue time";
    static final String MILLISECONDS = "ms";
    static final String SECONDS = "s";
    static final String LOTS = "lots";
    static final String GPU_HOURS = "GPU-hours";
    static final String PRICE = "currency per unit";
    static final String MONEY = "currency";
    static final String FRACTION = "fraction of 1";
    static final String PERCENT = "percent";

    private Units() {}
}
