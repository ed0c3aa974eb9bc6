/**
 * Money by account and currency, in micro-units: a double-entry ledger.
 *
 * <p>Invariants: every movement is one balanced entry, so the balances of a currency sum to zero after each; entries are numbered
 * from 1, and skip only after a loss of history. {@code docs/rulebook/ledger.md} lists the accounts and the entries.
 */
package org.calx.core.ledger;
