package org.calx.sdk.api.identity;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Team(long userId, boolean admin, boolean invites, List<Colleague> people) {}
