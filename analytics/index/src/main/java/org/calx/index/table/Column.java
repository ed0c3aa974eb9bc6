package org.calx.index.table;

/**
 * A column of a table.
 *
 * @param name its name
 * @param type what its cells are
 * @param isNullable whether a cell may be null
 */
public record Column(String name, Type type, boolean isNullable) {

    /** A column without nulls. */
    public Column(String name, Type type) {
        this(name, type, false);
    }

    boolean isOptional() {
        return isNullable || type == Type.DOUBLE;
    }

    /** Types of cells. */
    public enum Type {
        /** {@link String}. */
        TEXT(6, 0),
        /** {@link java.time.LocalDate}. */
        DATE(1, 6),
        /** {@link Integer}. */
        INTEGER(1, -1),
        /** {@link Long}: millionths, a decimal with six digits after the point. */
        MICROS(2, 5),
        /** {@link Double}, NaN if absent. */
        DOUBLE(5, -1),
        /** {@link Long}. */
        LONG(2, -1),
        /** {@link Long}: milliseconds since 1970-01-01 UTC. */
        TIMESTAMP(2, 9);

        /** Physical type by Parquet's numbers: INT32 1, INT64 2, DOUBLE 5, BYTE_ARRAY 6. */
        final int physical;
        /** Parquet's converted type: UTF8 0, DECIMAL 5, DATE 6, TIMESTAMP_MILLIS 9; -1 for none. */
        final int converted;

        Type(int physical, int converted) {
            this.physical = physical;
            this.converted = converted;
        }
    }
}
