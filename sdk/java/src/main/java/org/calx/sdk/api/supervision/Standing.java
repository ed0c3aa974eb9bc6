package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Standing(Customer customer, String status, List<String> warnings) {}
