package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record LoanView(
        long id,
        String state,
        long borrower,
        Long lender,
        Long poolId,
        LoanTerms terms,
        long gpus,
        List<String> grades,
        boolean simulated,
        BigDecimal collateralValue,
        BigDecimal undrawn,
        ClaimView loan,
        ClaimView line,
        BigDecimal instalment,
        Long nextDueS,
        BigDecimal reserve,
        BigDecimal swept,
        List<CovenantView> covenants,
        AuctionView auction) {}
