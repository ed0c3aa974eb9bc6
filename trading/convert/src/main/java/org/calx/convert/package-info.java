/** Converts confirmations, payments and orders between FIX, ISO 20022, SWIFT MT and JSON (docs/trading/broker-convert.md).
 *
 * <p>A syntax flattens a message into leaves, and a layout maps leaves to the fields of an {@link org.calx.convert.Advice}, in both directions. A
 * leaf that no row reads and a field that no row writes are reported as lost, so nothing disappears because nobody thought of it. */
package org.calx.convert;
