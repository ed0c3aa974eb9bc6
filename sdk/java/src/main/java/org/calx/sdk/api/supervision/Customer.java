package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Customer(
        long accountId, String state, long revision, Application application, List<String> documents, String reason) {}
