package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record TourState(Map<String, BigDecimal> figures, List<SceneRun> scenes) {}
