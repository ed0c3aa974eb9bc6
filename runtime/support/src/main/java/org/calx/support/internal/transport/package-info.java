/** HTTP between the parts of a venue: the deadlines of calls, and how a simulation replaces it. */
package org.calx.support.internal.transport;
