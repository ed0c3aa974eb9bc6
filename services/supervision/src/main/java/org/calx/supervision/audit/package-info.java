/** The audit log: a Merkle tree by RFC 9162 over salted commitments, with checkpoints, receipts and witnesses in the C2SP formats. */
package org.calx.supervision.audit;
