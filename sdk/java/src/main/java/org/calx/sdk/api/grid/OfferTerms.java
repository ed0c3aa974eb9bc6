package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record OfferTerms(String node, boolean listed, Long endS) {}
