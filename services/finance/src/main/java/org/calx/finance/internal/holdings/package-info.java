/** Summaries over all kinds of deal: what an account has, and what a price moves. */
package org.calx.finance.internal.holdings;
