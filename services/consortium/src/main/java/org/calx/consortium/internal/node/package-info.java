/** A member's node: the application, its store, the consensus engine, and the ledger that it serves. */
package org.calx.consortium.internal.node;
