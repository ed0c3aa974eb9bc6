/** What a fixing rests on: offers, trades and the venue's own rentals, each with its weight. */
package org.calx.index.internal.evidence;
