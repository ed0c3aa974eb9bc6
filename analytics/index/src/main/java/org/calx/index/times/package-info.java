/**
 * What the times of a series say: which row is the oldest, how far rows lie apart, what is missing or doubled, and which season such a
 * series may have.
 *
 * <p>Invariants: nothing here reads a file or a clock; times are seconds of whatever clock the file uses, so that a local time that does
 * not exist or comes twice is the caller's to judge.
 */
package org.calx.index.times;
