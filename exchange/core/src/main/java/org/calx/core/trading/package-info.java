/**
 * An order's whole life: entered, matched, amended, cancelled, and what is kept of it meanwhile. {@link
 * org.calx.core.trading.Trading} puts the parts together.
 *
 * <p>What every order has lies in one hot record; what few have, such as a link or a long label, beside it. A rare attribute is
 * one class, a {@code RareAttribute}: the steps of an order's life call it, and for as long as no order has any of them a step
 * asks no more than that.
 *
 * <p>Invariants between two commands: every live order is reserved in clearing for what is left of it, and has a place, in its book
 * or among those that wait for a trigger; a link leads back to where it comes from.
 */
package org.calx.core.trading;
