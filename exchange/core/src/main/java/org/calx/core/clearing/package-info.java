/**
 * The clearing house: it steps between the two sides of every trade, keeps their money and positions, and pays what prices move.
 *
 * <p>Invariants, after every command: the ledger's clearing account is zero, because what one holder gains another one loses; and
 * everything that the packages {@code ledger}, {@code position} and {@code margin} promise. {@link org.calx.core.clearing.Clearing} is the
 * only door; it decides nothing about orders, which is the business of {@code org.calx.core.risk}.
 */
package org.calx.core.clearing;
