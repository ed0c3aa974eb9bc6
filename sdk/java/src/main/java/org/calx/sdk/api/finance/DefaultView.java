package org.calx.sdk.api.finance;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record DefaultView(
        long id,
        long accountId,
        String stage,
        String cause,
        long sinceS,
        List<EstateClaim> claims,
        List<String> waitingFor) {}
