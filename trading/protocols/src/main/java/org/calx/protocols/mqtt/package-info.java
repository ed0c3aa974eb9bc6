/** A read-only MQTT 3.1.1 and 5.0 server for the aggregated books. It delivers at QoS 0, and keeps no session. */
package org.calx.protocols.mqtt;
