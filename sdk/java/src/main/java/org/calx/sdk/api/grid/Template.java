package org.calx.sdk.api.grid;

import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Template(
        String name,
        String title,
        String description,
        String descriptionZh,
        String image,
        String command,
        List<Long> ports,
        Map<String, String> env,
        Long diskGb) {}
