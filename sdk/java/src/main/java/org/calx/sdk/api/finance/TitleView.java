package org.calx.sdk.api.finance;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record TitleView(
        long titleId,
        String model,
        long gpus,
        String grade,
        List<String> uuids,
        boolean simulated,
        Long loanId,
        Long fromAccount,
        String reference) {}
