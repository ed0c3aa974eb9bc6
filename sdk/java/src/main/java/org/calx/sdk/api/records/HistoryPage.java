package org.calx.sdk.api.records;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Generated; the API reference describes its fields. */
public record HistoryPage(List<JsonNode> rows, String continuation, Long total, Long completeFrom) {}
