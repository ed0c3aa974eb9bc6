package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record UserTradePage(List<UserTrade> trades, boolean hasMore) {}
