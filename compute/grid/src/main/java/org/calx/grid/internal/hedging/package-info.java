/** Hedgers' requests for the prices that the order books lack, and basis quotes that can no longer trade. */
package org.calx.grid.internal.hedging;
