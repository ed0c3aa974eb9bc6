/**
 * The service's store, and its movements of cash.
 *
 * <p>Nothing is cached between transactions. The {@link org.calx.finance.state.Pot pots} of all documents add up, account by account, to what
 * the exchange holds for the service once no movement is in flight. Only an entry changes a pot.
 */
package org.calx.finance.state;
