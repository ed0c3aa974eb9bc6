/** The parts of {@code bench fix}. */
package org.calx.bench.fix;
