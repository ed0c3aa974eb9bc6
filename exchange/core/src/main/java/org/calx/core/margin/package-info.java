/**
 * What accounts must hold for their positions and working orders, kept up to date with every order, fill and change of prices or
 * rules. The functions are those of the module {@code margin}; {@code docs/design/margin-proofs.md} has the proofs.
 *
 * <p>Invariants, after every command: what is kept of an account equals what its positions and orders give from scratch, unless its margin
 * is {@linkplain org.calx.core.margin.Backlog stale}; and of an account whose margin is stale nothing is answered before it has been
 * revalued. {@link org.calx.core.margin.Margins} answers, {@link org.calx.core.margin.Holdings} changes lots,
 * {@link org.calx.core.margin.PriceChanges} and {@link org.calx.core.margin.RuleChanges} change what lots count for.
 */
package org.calx.core.margin;
