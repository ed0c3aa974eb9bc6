package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record JobLoadPoint(
        long timeS, Long gpuPercent, Long gpuMemoryPercent, Long powerW, Long cpuPercent, Long memoryMib) {}
