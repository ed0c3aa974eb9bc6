package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record DeliveryTerms(
        String firstDate, String lastDate, BigDecimal bond, BigDecimal penalty, long cureHours, long paymentDays) {}
