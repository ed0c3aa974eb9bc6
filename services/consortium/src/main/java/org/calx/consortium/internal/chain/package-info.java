/** The formats of the members' chain: its genesis, members' cards, block headers and receipts. */
package org.calx.consortium.internal.chain;
