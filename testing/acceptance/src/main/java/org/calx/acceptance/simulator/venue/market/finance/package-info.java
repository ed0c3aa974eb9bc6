/**
 * Recomputes each commit of the finance service in integers, by the manual's formulas and without the service's code.
 *
 * <p>The rules start from the documents before a commit, and work out its legs and the balances after it. A loss of data only replaces
 * that starting point. They take from the service when it acts, and never how much moves; work that it leaves undone shows in the evening.
 */
package org.calx.acceptance.simulator.venue.market.finance;
