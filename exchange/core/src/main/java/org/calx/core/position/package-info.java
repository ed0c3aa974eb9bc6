/**
 * Lots: what every account holds in every instrument, what that has cost, and the lots of its working orders.
 *
 * <p>Invariants, after every command: positions and open values of an instrument sum to zero, because the clearing house stands between
 * the two sides of each trade; open lots are those of the orders that work.
 */
package org.calx.core.position;
