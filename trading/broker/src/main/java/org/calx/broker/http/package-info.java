/** The REST and WebSocket API for clients and operators, and the broker's web page. */
package org.calx.broker.http;
