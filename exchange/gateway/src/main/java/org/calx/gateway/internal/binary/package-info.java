/**
 * The binary port: order entry and the order-by-order feed. Apart from accepting and signing in, everything runs on the gateway's loop.
 *
 * <p>Nothing is stored. Reports, the feed and the state of sessions are functions of the event stream, so every gateway has the same. {@code docs/design/gateways.md}
 * explains how a session moves between gateways.
 */
package org.calx.gateway.internal.binary;
