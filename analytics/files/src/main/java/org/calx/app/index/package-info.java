/** Shared input handling of the benchmark commands, and the forward curve that is fitted to their quotes. */
package org.calx.app.index;
