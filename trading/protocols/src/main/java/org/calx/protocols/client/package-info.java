/** What the broker's client protocols share, and those that only copy a feed: Kafka, and files in ISO 20022 or SWIFT MT. */
package org.calx.protocols.client;
