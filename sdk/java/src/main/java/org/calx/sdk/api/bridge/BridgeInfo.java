package org.calx.sdk.api.bridge;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BridgeInfo(
        String health,
        String halted,
        long chainId,
        String portal,
        long agentId,
        long custodyAccount,
        String currency,
        BigDecimal minWithdrawal,
        BigDecimal accountDailyLimit,
        BigDecimal owed,
        BigDecimal available,
        BigDecimal vault,
        Long finalisedBlock,
        Contracts contracts,
        Rules rules) {}
