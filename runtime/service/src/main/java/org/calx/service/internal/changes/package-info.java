/** Detects changes of entities in memory without serializing them. */
package org.calx.service.internal.changes;
