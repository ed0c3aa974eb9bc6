package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record AccountRating(long accountId, String rating, long depositPercent) {}
