/** The audit log's tables, byte formats and hashing in batches. */
package org.calx.supervision.audit.internal;
