package org.calx.finance.actus;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;

/** A contract's day count and business day rules. */
final class Conventions {
    static final MathContext PRECISION = MathContext.DECIMAL128;

    private static final LocalTime END_OF_DAY = LocalTime.of(23, 59, 59);

    private final String dayCount;
    private final String businessDays;
    private final LocalDate maturity;

    Conventions(Terms terms) {
        dayCount = terms.required(
                "dayCountConvention", Terms.oneOf("AA", "A360", "A365", "30E360", "30E360ISDA", "28E336"));
        maturity = terms.time("maturityDate").map(Conventions::day).orElse(null);
        boolean hasWeekends = "MF"
                .equals(terms.optional("calendar", Terms.oneOf("NC", "MF", "NOCALENDAR"))
                        .orElse("NC"));
        String rule = terms.optional(
                        "businessDayConvention",
                        Terms.oneOf("NOS", "SCF", "SCMF", "CSF", "CSMF", "SCP", "SCMP", "CSP", "CSMP"))
                .orElse("NOS");
        businessDays = hasWeekends ? rule : "NOS";
    }

    /** When a payment that is scheduled for this time is made. */
    LocalDateTime paymentTime(LocalDateTime scheduled) {
        if ("NOS".equals(businessDays)) {
            return scheduled;
        }
        int direction = businessDays.endsWith("F") ? 1 : -1;
        LocalDateTime shifted = shift(scheduled, direction);
        boolean leavesMonth = shifted.getMonth() != scheduled.getMonth();
        return leavesMonth && businessDays.contains("M") ? shift(scheduled, -direction) : shifted;
    }

    /** Up to when it accrues: SC shifts and then calculates, CS calculates first. */
    LocalDateTime calculationTime(LocalDateTime scheduled) {
        return businessDays.startsWith("SC") ? paymentTime(scheduled) : scheduled;
    }

    private static LocalDateTime shift(LocalDateTime time, int days) {
        return time.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0 ? time : shift(time.plusDays(days), days);
    }

    BigDecimal years(LocalDateTime from, LocalDateTime to) {
        LocalDate start = day(from);
        LocalDate end = day(to);
        return switch (dayCount) {
            case "A360" -> ratio(ChronoUnit.DAYS.between(start, end), 360);
            case "A365" -> ratio(ChronoUnit.DAYS.between(start, end), 365);
            case "30E360" -> ratio(days360(end) - days360(start), 360);
            case "30E360ISDA" -> ratio(evenDays(end, 30) - evenDays(start, 30), 360);
            case "28E336" -> ratio(evenDays(end, 28) - evenDays(start, 28), 336);
            default -> actualYears(end).subtract(actualYears(start));
        };
    }

    /** The standard writes the end of a day as 23:59:59, which counts as the next midnight. */
    private static LocalDate day(LocalDateTime time) {
        return time.toLocalDate().plusDays(time.toLocalTime().isBefore(END_OF_DAY) ? 0 : 1);
    }

    private static long days360(LocalDate day) {
        return 360L * day.getYear() + 30L * day.getMonthValue() + Math.min(30, day.getDayOfMonth());
    }

    /** Counts in months of one length. A month's last day completes it, except in a February in which the contract matures. */
    private long evenDays(LocalDate day, int monthDays) {
        boolean isLast =
                day.getDayOfMonth() == day.lengthOfMonth() && !(day.equals(maturity) && day.getMonthValue() == 2);
        return (12L * day.getYear() + day.getMonthValue()) * monthDays
                + (isLast ? monthDays : Math.min(monthDays, day.getDayOfMonth()));
    }

    private static BigDecimal actualYears(LocalDate day) {
        return ratio(day.getDayOfYear() - 1, day.lengthOfYear()).add(BigDecimal.valueOf(day.getYear()));
    }

    private static BigDecimal ratio(long days, int yearDays) {
        return BigDecimal.valueOf(days).divide(BigDecimal.valueOf(yearDays), PRECISION);
    }
}
