package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record NodeSpec(String name, String model, long units, Long memoryMib, List<String> uuids, Grade grade) {}
