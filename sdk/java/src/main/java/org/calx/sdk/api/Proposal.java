package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record Proposal(long proposalId, String privilege, long senderId, Long since, long expires, String command) {}
