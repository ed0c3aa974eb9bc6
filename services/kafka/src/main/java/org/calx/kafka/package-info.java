/** Copies a sequenced stream to a Kafka topic exactly once (docs/operating/kafka.md). The last sequence number is stored in Kafka, in the transaction of the records themselves. */
package org.calx.kafka;
