package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record OrderResult(Order order, List<UserTrade> trades) {}
