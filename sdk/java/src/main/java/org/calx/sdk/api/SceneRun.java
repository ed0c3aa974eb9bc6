package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record SceneRun(String scene, String state, List<SceneStep> steps, String waitsFor, String problem) {}
