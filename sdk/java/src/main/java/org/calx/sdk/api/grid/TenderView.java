package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record TenderView(
        long tenderId, TenderTerms terms, boolean own, boolean open, long expiresS, List<TenderAnswer> answers) {}
