package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record DepositPage(long count, List<Deposit> data) {}
