/**
 * The market maker: an ordinary participant that quotes option chains, hedges in futures and keeps inside limits.
 *
 * <p>{@link org.calx.maker.Strategy} turns a {@link org.calx.maker.Picture} of the market into {@link org.calx.maker.Decision}s and knows
 * nothing else: no clock, no venue. So what was recorded gives the same decisions again. {@link org.calx.maker.Maker} makes the pictures and
 * carries the decisions out.
 */
package org.calx.maker;
