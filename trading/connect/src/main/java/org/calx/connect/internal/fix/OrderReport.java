package org.calx.connect.internal.fix;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.connect.internal.Micros;

/** An ExecutionReport. A number that is missing or inexact throws a {@link MisfitException}. */
public record OrderReport(Fields fields) {
    private static final Set<String> ENDED = Set.of("2", "3", "4", "8", "B", "C");
    private static final String REJECTED = "8";

    /** What has happened, by ExecType. */
    public enum Event {
        FILL,
        CANCELLED,
        REPLACED,
        REJECTED,
        PENDING,
        STATUS,
        CORRECTED,
        BUSTED,
        OTHER
    }

    /** The two codes of OrdRejReason that say something of the order, and the one that passes. */
    public enum Cause {
        MARKET_CLOSED,
        UNKNOWN_ORDER,
        DUPLICATE,
        OTHER
    }

    /** What the report is for. */
    public Event event() {
        return switch (fields.text(Tag.EXEC_TYPE)) {
            case "F" -> Event.FILL;
            case "4" -> Event.CANCELLED;
            case "5" -> Event.REPLACED;
            case REJECTED -> Event.REJECTED;
            case "6", "A", "E" -> Event.PENDING;
            case "I" -> Event.STATUS;
            case "G" -> Event.CORRECTED;
            case "H" -> Event.BUSTED;
            default -> Event.OTHER;
        };
    }

    public Cause cause() {
        return switch (fields.text(Tag.ORD_REJ_REASON)) {
            case "2" -> Cause.MARKET_CLOSED;
            case "5" -> Cause.UNKNOWN_ORDER;
            case "6" -> Cause.DUPLICATE;
            default -> Cause.OTHER;
        };
    }

    /** Returns how far back a Calx gateway knows every order, if it says that it may have forgotten this one. */
    public Optional<Duration> knownPeriod() {
        return fields.text(Tag.TEXT).startsWith("HISTORY_UNAVAILABLE") && fields.has(Tag.EFFECTIVE_TIME)
                ? Optional.of(Duration.between(fields.time(Tag.EFFECTIVE_TIME), fields.time(Tag.TRANSACT_TIME)))
                : Optional.empty();
    }

    public boolean isCorrection() {
        return event() == Event.CORRECTED || event() == Event.BUSTED;
    }

    /** Whether the order of a report or a rejected cancel rests no more. */
    static boolean hasEnded(Fields message) {
        return ENDED.contains(message.text(Tag.ORD_STATUS));
    }

    public boolean hasEnded() {
        return hasEnded(fields);
    }

    public boolean isFilled() {
        return fields.is(Tag.ORD_STATUS, "2");
    }

    public boolean isRejected() {
        return fields.is(Tag.ORD_STATUS, REJECTED);
    }

    /** Such an order would come back tomorrow if it is good till cancelled. */
    public boolean isDoneForDay() {
        return fields.is(Tag.ORD_STATUS, "3");
    }

    /** Whether it repeats a spread's fill for one leg. */
    public boolean isOfLeg() {
        return fields.is(Tag.MULTI_LEG_REPORTING_TYPE, "2");
    }

    /** Whether it is part of a list of all orders. */
    public boolean isListed() {
        return fields.has(Tag.MASS_STATUS_REQ_ID);
    }

    /** That of the status request which it answers, or empty. */
    public String requestId() {
        return fields.text(Tag.ORD_STATUS_REQ_ID);
    }

    public String clientId() {
        return fields.text(Tag.CL_ORD_ID);
    }

    /** Empty unless it answers a cancel or a replace. */
    public String originalClientId() {
        return fields.text(Tag.ORIG_CL_ORD_ID);
    }

    /** False for a placeholder such as {@code NONE}. */
    public boolean hasVenueId() {
        return fields.text(Tag.ORDER_ID).matches(".*\\d.*");
    }

    public String executionId() {
        return fields.text(Tag.EXEC_ID);
    }

    public String correctedId() {
        return fields.text(Tag.EXEC_REF_ID);
    }

    public Names names() {
        return Names.of(fields);
    }

    public boolean isBuy() {
        return fields.is(Tag.SIDE, "1");
    }

    public String text() {
        return fields.text(Tag.TEXT);
    }

    public long orderLots(long absent) {
        return fields.whole(Tag.ORDER_QTY, absent);
    }

    public long filledLots(long absent) {
        return fields.whole(Tag.CUM_QTY, absent);
    }

    public long filledLots() {
        return fields.whole(Tag.CUM_QTY);
    }

    public long openLots() {
        return fields.whole(Tag.LEAVES_QTY);
    }

    /** With any part of a lot. */
    public BigDecimal openAmount() {
        return fields.decimal(Tag.LEAVES_QTY);
    }

    /** 0 if it has no fill. */
    public long lastLots() {
        return fields.whole(Tag.LAST_QTY, 0);
    }

    public boolean hasLastPrice() {
        return fields.has(Tag.LAST_PX);
    }

    public long lastTicks(BigDecimal tick) {
        return fields.ticks(Tag.LAST_PX, tick);
    }

    public long lastMicros() {
        return fields.micros(Tag.LAST_PX);
    }

    public Optional<BigDecimal> price() {
        return fields.has(Tag.PRICE) ? Optional.of(fields.decimal(Tag.PRICE)) : Optional.empty();
    }

    public long priceTicks(BigDecimal tick, long absent) {
        return fields.has(Tag.PRICE) ? fields.ticks(Tag.PRICE, tick) : absent;
    }

    /** @param orLimit whether the order's limit will do if the venue gives no average */
    public BigDecimal averagePrice(boolean orLimit) {
        return fields.decimal(orLimit && !fields.has(Tag.AVG_PX) ? Tag.PRICE : Tag.AVG_PX);
    }

    /** The fill's fee, if the venue gives it as an amount or for each lot. */
    public OptionalLong feeMicros() {
        String type = fields.text(Tag.COMM_TYPE);
        return fields.has(Tag.COMMISSION) && Set.of("", "1", "3").contains(type)
                ? OptionalLong.of(Micros.of(
                        fields.decimal(Tag.COMMISSION).multiply(BigDecimal.valueOf("1".equals(type) ? lastLots() : 1))))
                : OptionalLong.empty();
    }
}
