/**
 * What the broker needs from a venue. Symbols, lots and prices here are the venue's own: a lot is its smallest
 * quantity step, and a price is in millionths of its quote currency. The broker converts them.
 */
package org.calx.broker.venue;
