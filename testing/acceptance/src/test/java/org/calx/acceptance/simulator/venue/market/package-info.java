/** Fixed stories of trading firms at a simulated venue. */
package org.calx.acceptance.simulator.venue.market;
