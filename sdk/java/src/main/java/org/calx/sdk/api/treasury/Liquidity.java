package org.calx.sdk.api.treasury;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Liquidity(
        List<Bank> banks,
        List<Line> lines,
        List<Need> needs,
        List<Payout> waiting,
        List<Transfer> transfers,
        List<String> problems) {}
