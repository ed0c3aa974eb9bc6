package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ServerSynced(Synced synced, List<Gang> gangs, List<String> networks, String peer) {}
