/**
 * Prices volatility from order flow: factors describe each order, a model weighs it, and a filter moves the surface by that weight.
 * Volatilities are in points, and nothing here knows an account. Only {@code StrictMath} is used, so a replay is the same on every machine.
 */
package org.calx.maker.flow;
