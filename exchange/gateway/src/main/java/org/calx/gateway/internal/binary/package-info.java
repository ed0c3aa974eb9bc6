/**
 * The binary port: order entry and the order-by-order feed. Apart from accepting and signing in, everything runs on the gateway's loop.
 *
 * <p>Nothing is stored. Reports, the feed and the state of sessions are functions of the event stream, so every gateway has the same. ADR 0094
 * explains how a session moves between gateways.
 */
package org.calx.gateway.internal.binary;
