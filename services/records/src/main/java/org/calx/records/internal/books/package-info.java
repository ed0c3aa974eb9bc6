/**
 * The venue's own accounts: the exchange's journal summed by business date, bank statements, and what only the house books. Debits are
 * positive and credits negative. No row of a closed month changes.
 */
package org.calx.records.internal.books;
