/** The broker's connections to venues (docs/trading/broker-protocols.md).
 *
 * <p>An order is reported as rejected only if it was never sent or the venue said so. A reconciliation is answered only when every order in it is
 * accounted for; otherwise the broker keeps the order unknown and asks again. */
package org.calx.protocols.venue;
