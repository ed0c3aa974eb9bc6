/** A loan against a fleet of GPUs. Contractual amounts are decimals; projections and valuations are estimates in floating point. */
package org.calx.finance.deal;
