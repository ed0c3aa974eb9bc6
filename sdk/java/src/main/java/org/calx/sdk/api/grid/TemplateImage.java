package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record TemplateImage(String image, List<String> needs) {}
