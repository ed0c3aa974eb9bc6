package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record LeaseReceivableView(
        long id,
        String state,
        long seller,
        Long investor,
        ContractView lease,
        BigDecimal face,
        ReceivableQuote quote,
        BigDecimal price,
        BigDecimal collected,
        BigDecimal arrears,
        BigDecimal writtenOff) {}
