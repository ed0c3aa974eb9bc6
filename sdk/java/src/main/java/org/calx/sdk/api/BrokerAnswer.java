package org.calx.sdk.api;

import tools.jackson.databind.JsonNode;

/** Generated; the API reference describes its fields. */
public record BrokerAnswer(long status, JsonNode body) {}
