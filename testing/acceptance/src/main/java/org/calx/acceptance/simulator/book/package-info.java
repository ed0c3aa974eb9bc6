/** {@code calx simulate book}: the core's order book and the naive one are told the same random commands and must say the same. */
package org.calx.acceptance.simulator.book;
