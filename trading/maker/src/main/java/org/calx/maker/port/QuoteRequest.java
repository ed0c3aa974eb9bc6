package org.calx.maker.port;

/**
 * Somebody asks for prices in an instrument.
 *
 * @param id the venue's, empty if it has none
 * @param lifeNs for how long it stands from now on; 0 if the venue does not say
 */
public record QuoteRequest(String id, int instrumentId, long lifeNs) {}
