package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Combo(
        String id, long instrumentId, String state, long creationTimestamp, long stateTimestamp, List<Leg> legs) {}
