package org.calx.sdk.api.home;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record TargetList(boolean sendsMail, List<String> webhookOrigins, List<TargetView> targets) {}
