package org.calx.sdk.api.home;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record MoneyView(List<MoneyBalance> balances, List<String> unavailable) {}
