package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record WhatIf(long asOfEvent, List<CurrencyMargin> currencies, List<ProductMargin> products) {}
