/** Amounts in units of the underlying instead of lots, for keys that ask for it. */
package org.calx.gateway.units;
