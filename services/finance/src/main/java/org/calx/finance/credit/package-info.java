/**
 * Titles to GPUs, and the loans that they secure.
 *
 * <p>A title has at most one pledge. For each claim, drawn equals repaid plus written off plus outstanding. A write-off moves no cash.
 */
package org.calx.finance.credit;
