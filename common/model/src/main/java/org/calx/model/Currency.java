package org.calx.model;

/** A settlement currency. Money is counted in micro-units: one unit is {@value #MICROS} micros. */
public enum Currency {
    USD,
    EUR,
    CNY;

    /** Micro-units in one unit of any currency. */
    public static final long MICROS = 1_000_000L;

    private static final Currency[] VALUES = values();

    /** The currency with this {@link #ordinal()}; new currencies are appended. */
    public static Currency of(int code) {
        return VALUES[code];
    }

    /** How many currencies there are: the size of arrays by currency. */
    public static int count() {
        return VALUES.length;
    }

    /** The smallest amount that a bank moves, in micros. By ISO 4217 all these currencies have two decimals. */
    public long minorUnitMicros() {
        return switch (this) {
            case USD, EUR, CNY -> MICROS / 100;
        };
    }

    /** An amount in micros, rounded down to whole minor units. */
    public long floorToMinorUnit(long micros) {
        return micros - Math.floorMod(micros, minorUnitMicros());
    }
}
