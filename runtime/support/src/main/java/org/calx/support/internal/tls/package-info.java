/** Mutual TLS between the hosts of a venue. */
package org.calx.support.internal.tls;
