package org.calx.sdk.api;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Generated; the API reference describes its fields. */
public record SceneStep(String step, Map<String, JsonNode> values) {}
