package org.calx.sdk.api.risk;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record CappedTrade(
        List<CappedLeg> trades, long swapMonths, String role, String nonce, String counterpartySignature) {}
