package org.calx.index.internal.rows;

import java.util.Optional;

/**
 * A row of observations that cannot be used.
 *
 * @param row its number from 1, without the header
 * @param cause the code under which {@code rejected.csv} counts it, such as {@code price}
 * @param cell the name or number that cannot be read; empty for other faults
 * @param detail the explanation for people
 */
public record RejectedRow(long row, String cause, Optional<String> cell, String detail) {}
