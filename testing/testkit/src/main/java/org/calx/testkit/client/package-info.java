/** Clients of the public API for tests: WebSocket and HTTP. */
package org.calx.testkit.client;
