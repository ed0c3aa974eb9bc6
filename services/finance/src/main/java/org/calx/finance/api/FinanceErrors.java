package org.calx.finance.api;

import org.calx.service.method.ApiError;

/** The errors of the finance methods. */
public final class FinanceErrors {
    public static final ApiError NOT_FOUND =
            new ApiError(30_500, "deal_not_found", "It does not exist, or belongs to another account.");
    public static final ApiError WRONG_STATE =
            new ApiError(30_501, "wrong_state", "It is too early or too late for this.");
    public static final ApiError NOT_COVERED =
            new ApiError(30_502, "not_covered", "The account lacks the cash, allowance, units or unpledged GPUs.");
    public static final ApiError LIMIT_REACHED =
            new ApiError(30_503, "limit_reached", "A limit of the service is reached.");

    private FinanceErrors() {}
}
