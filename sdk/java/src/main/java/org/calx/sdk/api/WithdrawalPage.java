package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record WithdrawalPage(long count, List<Withdrawal> data) {}
