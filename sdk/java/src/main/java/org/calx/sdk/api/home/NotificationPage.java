package org.calx.sdk.api.home;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record NotificationPage(List<NotificationView> notifications, String continuation) {}
