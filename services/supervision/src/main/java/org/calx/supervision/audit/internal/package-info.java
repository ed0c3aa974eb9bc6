/** The audit log's tables and byte formats, which the rest of the service shares. */
package org.calx.supervision.audit.internal;
