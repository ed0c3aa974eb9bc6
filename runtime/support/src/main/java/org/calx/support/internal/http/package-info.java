/** HTTP for bulk data, and the handshake of WebSockets. */
package org.calx.support.internal.http;
