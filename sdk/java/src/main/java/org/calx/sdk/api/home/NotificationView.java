package org.calx.sdk.api.home;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record NotificationView(
        long notificationId,
        long timeMs,
        String kind,
        String subject,
        String state,
        BigDecimal amount,
        String currency,
        Long dueS,
        List<DeliveryView> deliveries) {}
