package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Case(
        long caseId,
        long groupId,
        String state,
        long openedMs,
        List<String> rules,
        String proposal,
        String proposer,
        String action,
        String approver) {}
