package org.calx.sdk.api.contracts;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record GovernanceReport(Rules rules, List<Change> changes) {}
