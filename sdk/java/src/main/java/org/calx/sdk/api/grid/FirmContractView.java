package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record FirmContractView(
        long contractId,
        String state,
        String side,
        String model,
        long gpus,
        String provider,
        boolean simulated,
        String pricing,
        BigDecimal price,
        List<ContractMonth> months,
        ContractSecurity buyerSecurity,
        ContractSecurity providerSecurity,
        Long paymentDueS,
        Long cureDueS,
        String defaulter,
        BigDecimal damages,
        BigDecimal claimed,
        String reason,
        BigDecimal allowance,
        String confirmation) {}
