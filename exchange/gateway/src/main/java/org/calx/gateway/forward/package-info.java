/**
 * The gateway's connections to services. Each has its own thread, and hands the exchange loop only finished messages, a bounded number
 * at a time: a service that is absent, slow or flooding cannot hold up trading.
 */
package org.calx.gateway.forward;
