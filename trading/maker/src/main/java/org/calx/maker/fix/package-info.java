/**
 * Venues that speak FIX 4.4 or FIX 5.0 SP2 over FIXT 1.1.
 *
 * <p>{@link org.calx.maker.fix.FixVenue} is the way in. Sequence numbers, heartbeats, gaps and resends are the work of QuickFIX/J's session, which
 * the polling thread drives: a message is taken in, and written down where it must be, before its number is. Other threads only move bytes.
 */
package org.calx.maker.fix;
