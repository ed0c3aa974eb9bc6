package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Synced(
        Update update, List<Long> unreported, List<Details> details, List<Session> sessions, List<String> voided) {}
