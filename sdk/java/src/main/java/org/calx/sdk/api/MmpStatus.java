package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record MmpStatus(String indexName, String mmpGroup, long frozenUntil) {}
