/** Simulated venues and markets, for trying the broker, measuring its strategies and injecting faults. */
package org.calx.broker.sim;
