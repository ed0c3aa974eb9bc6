package org.calx.grid.api;

import org.calx.service.method.ApiError;

/** The errors of the grid's methods. */
public final class GridErrors {
    public static final ApiError NOT_FOUND =
            new ApiError(30_100, "not_found", "The caller has no such lease, job, cluster or auction.");
    public static final ApiError NO_CAPACITY =
            new ApiError(30_101, "no_capacity", "No cluster has the machines at this price and time.");
    public static final ApiError OVER_BUDGET =
            new ApiError(30_102, "over_budget", "The account's monthly budget does not cover it.");
    public static final ApiError WRONG_STATE =
            new ApiError(30_103, "wrong_state", "It is too early or too late for this.");
    public static final ApiError NOT_AUTHORISED =
            new ApiError(30_104, "not_authorised", "The token, secret, signature or account is not accepted.");
    public static final ApiError LIMIT_REACHED =
            new ApiError(30_105, "limit_reached", "A limit of the service is reached.");

    private GridErrors() {}
}
