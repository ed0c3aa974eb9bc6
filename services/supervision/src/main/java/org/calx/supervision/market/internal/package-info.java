/** Saves and restores what the market and the rules hold in memory. */
package org.calx.supervision.market.internal;
