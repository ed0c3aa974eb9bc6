/** Counts machine instructions by single-stepping, for machines without hardware counters. */
package org.calx.bench.steps;
