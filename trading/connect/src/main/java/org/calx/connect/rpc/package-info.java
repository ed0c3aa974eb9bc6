/** JSON-RPC 2.0 over a WebSocket, as Calx and Deribit speak it, driven by one polling thread. */
package org.calx.connect.rpc;
