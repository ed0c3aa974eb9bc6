package org.calx.sdk.api.contracts;

/** Generated; the API reference describes its fields. */
public record Change(long proposalId, String command, long approvals, long quorum, Long executableFrom, long expires) {}
