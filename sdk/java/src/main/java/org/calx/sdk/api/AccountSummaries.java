package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record AccountSummaries(
        Long id,
        String username,
        String systemName,
        String type,
        Boolean loginEnabled,
        List<FeeTier> fees,
        List<AccountSummary> summaries) {}
