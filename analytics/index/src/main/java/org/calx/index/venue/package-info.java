/** Carries the benchmarks to a venue's settlement. */
package org.calx.index.venue;
