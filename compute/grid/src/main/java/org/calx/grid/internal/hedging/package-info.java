/** Hedgers' requests for the prices that the order books lack. */
package org.calx.grid.internal.hedging;
