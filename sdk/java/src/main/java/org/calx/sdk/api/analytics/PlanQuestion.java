package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record PlanQuestion(String topic, String text, String taken, List<String> choices) {}
