package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record OpenChallenge(MatrixProduct product, long leaseId, List<String> challengedNodes) {}
