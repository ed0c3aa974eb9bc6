package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record MassQuoteResult(List<Order> orders, List<UserTrade> trades, List<QuoteError> errors, Long errorsCount) {}
