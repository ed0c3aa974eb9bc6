/** The queries that a gateway sends to the {@code records} service, and their answers. */
package org.calx.gateway.history;
