package org.calx.sdk.api.home;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Summary(
        String date,
        List<Wealth> balances,
        List<OpenPosition> positions,
        long positionCount,
        List<OpenLease> leases,
        List<OpenJob> jobs,
        List<OpenLoan> loans,
        List<HeldUnits> units,
        List<MonthCost> month,
        List<Attention> attention,
        List<String> unavailable) {}
