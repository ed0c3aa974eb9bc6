/**
 * The broker as a deterministic function of its inputs. It has no clock, thread, I/O or hash order, and time is an
 * argument. {@link org.calx.broker.core.Broker} is the entry point, and {@link org.calx.broker.core.Reports} reads it.
 *
 * <p>Invariants: an order's filled, working and unknown lots never exceed its quantity; a child's lots are freed only
 * by its venue's word; a fill is booked once; and a route takes no child between a connection and its reconciliation.
 */
package org.calx.broker.core;
