/** The servers and clients of {@code bench binary}. */
package org.calx.bench.binary;
