/** Which nodes fit a demand, given their bookings, their running workloads and the buyer's own hours. */
package org.calx.grid.internal.matching;
