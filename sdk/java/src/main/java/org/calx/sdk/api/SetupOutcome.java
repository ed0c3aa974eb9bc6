package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record SetupOutcome(String state, String message, List<SetupCommand> commands) {}
