package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Dispute(
        long disputeId,
        long accountId,
        String kind,
        long id,
        String state,
        long dueMs,
        boolean overdue,
        String remedy,
        List<Note> steps) {}
