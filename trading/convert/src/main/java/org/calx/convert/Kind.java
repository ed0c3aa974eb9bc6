package org.calx.convert;

import java.util.Locale;

/** The business fact that a message states. A message converts only to another of the same kind. */
public enum Kind {
    TRADE("trade confirmation"),
    CURRENCY_DEAL("currency deal"),
    PAYMENT("payment between institutions"),
    CUSTOMER_PAYMENT("payment between customers"),
    PAYMENT_REQUEST("request for a payment"),
    CREDIT("credit advice"),
    DEBIT("debit advice"),
    ORDER("new order"),
    REPLACE("change of an order"),
    CANCEL("cancel request");

    private final String description;

    Kind(String description) {
        this.description = description;
    }

    /** The value of {@code type} in JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return description;
    }
}
