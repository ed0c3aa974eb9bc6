/** Proves on a schedule that the venue can be restored from its archive. */
package org.calx.venue.internal.drill;
