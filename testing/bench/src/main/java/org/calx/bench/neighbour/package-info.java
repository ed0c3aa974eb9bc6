/**
 * What one client of a gateway notices of another: a venue, a neighbour that behaves badly and a trader, each in a process of
 * its own.
 */
package org.calx.bench.neighbour;
