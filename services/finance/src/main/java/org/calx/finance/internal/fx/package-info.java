/** Exchanges of currencies between customers, at dealers' firm quotes. */
package org.calx.finance.internal.fx;
