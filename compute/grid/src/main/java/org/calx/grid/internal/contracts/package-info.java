/** The parts, deposits, deadlines, notices and confirmations of firm contracts. */
package org.calx.grid.internal.contracts;
