/** One port for all client protocols, with or without TLS. */
package org.calx.protocols.detect;
