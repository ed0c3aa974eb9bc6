package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Venue(
        long venueTime,
        BigDecimal venueTimeRate,
        Map<String, String> businessDates,
        Map<String, String> phases,
        Map<String, Long> marketIds,
        Map<String, Halt> halts,
        Map<String, Long> productIds,
        Map<String, Halt> productHalts,
        Map<String, Halt> instrumentHalts,
        Map<String, SettlementProgress> settlements,
        String notice,
        Map<String, String> noticeTranslations,
        List<String> attribution,
        List<String> makerPages,
        DemoClock demoClock,
        Boolean demoMaker) {}
