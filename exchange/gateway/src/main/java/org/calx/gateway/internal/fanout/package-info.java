/**
 * Relays, which fan a gateway's public channels out to many WebSockets and hold no session of the log. Nothing is ever left out of a
 * stream: a connection that cannot continue is closed, and with it all that it carries.
 */
package org.calx.gateway.internal.fanout;
