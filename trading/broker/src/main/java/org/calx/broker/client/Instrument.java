package org.calx.broker.client;

/**
 * What clients trade.
 *
 * @param unitsPerLot what a price is multiplied by for a lot's value, such as 730 GPU-hours
 * @param marginMicros a client's initial margin for a lot
 */
public record Instrument(String name, String currency, long unitsPerLot, long tickMicros, long marginMicros) {}
