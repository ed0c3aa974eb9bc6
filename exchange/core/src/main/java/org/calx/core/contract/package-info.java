/**
 * Kinds of contract: one file says everything in which a kind differs from the others, from its listing to what becomes of it.
 *
 * <p>Invariants: a kind holds no state (the modules of payoffs are a table of their own) and decides by its arguments alone; nobody outside asks an instrument what it is, but
 * {@link org.calx.core.contract.ContractKind} what follows from it. What every order asks is kept in the tables of
 * {@code org.calx.core.reference}.
 */
package org.calx.core.contract;
