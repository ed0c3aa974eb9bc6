/** Inputs of value at risk and stress tests: price histories, positions and market depth. */
package org.calx.app.risk;
