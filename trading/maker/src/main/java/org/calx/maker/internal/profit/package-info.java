/** A maker's profit where the venue's ledger does not report it. */
package org.calx.maker.internal.profit;
