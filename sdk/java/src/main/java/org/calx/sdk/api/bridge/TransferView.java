package org.calx.sdk.api.bridge;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record TransferView(
        long transferId,
        String kind,
        String state,
        long createdS,
        BigDecimal amount,
        String address,
        Long assetId,
        Long toAccount,
        boolean large,
        String hashlock,
        String secret,
        Long expiresS,
        String note) {}
