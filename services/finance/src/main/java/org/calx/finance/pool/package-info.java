/** Securitisation. The venue's pools and the simulation run the same waterfall, which pays out exactly what it collected. */
package org.calx.finance.pool;
