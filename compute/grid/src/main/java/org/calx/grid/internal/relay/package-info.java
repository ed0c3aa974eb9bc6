/**
 * The relay: a listener that joins buyers' connections to agents' outbound ones. It has threads of its own, and reads only the
 * {@link org.calx.grid.internal.relay.Directory} that the service publishes.
 */
package org.calx.grid.internal.relay;
