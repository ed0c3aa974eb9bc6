package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ClusterStamps(List<Stamped> leases, List<Stamped> jobs, long reportSequence) {}
