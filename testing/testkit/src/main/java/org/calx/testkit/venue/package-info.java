/** Venues that run the real core in the process of a test, and random load for them. */
package org.calx.testkit.venue;
