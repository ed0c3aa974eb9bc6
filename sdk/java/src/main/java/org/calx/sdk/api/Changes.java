package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Changes(
        long sequence, boolean complete, List<Order> orders, List<UserTrade> trades, List<Position> positions) {}
