package org.calx.sdk.api.finance;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record PoolView(long id, long sponsor, List<Long> loanIds, PoolTerms terms, boolean ended, PoolReport report) {}
