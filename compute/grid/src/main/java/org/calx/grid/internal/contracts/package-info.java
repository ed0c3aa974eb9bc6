/** The rules, parts, deposits, deadlines, hedges, notices and confirmations of firm contracts. */
package org.calx.grid.internal.contracts;
