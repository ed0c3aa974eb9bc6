package org.calx.connect.fix;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;

/** A message that a port sends. The session adds its number, times and names. */
public final class Outgoing extends Message {
    private static final long serialVersionUID = 1;
    private static final int SEQUENCE_NUMBER = 34;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** @param type as {@code MsgType} has it */
    public Outgoing(String type) {
        getHeader().setString(Tag.MSG_TYPE.number, type);
    }

    /** For all orders; like the three below it has no id yet. */
    public static Outgoing massCancel() {
        return new Outgoing("q").set(Tag.MASS_CANCEL_REQUEST_TYPE, "7").setTime();
    }

    /** Asks for all orders. @param account empty for none */
    public static Outgoing massStatus(String account) {
        return new Outgoing("AF").set(Tag.MASS_STATUS_REQ_TYPE, "7").setIfAny(Tag.ACCOUNT, account);
    }

    /** Asks for all instruments. */
    public static Outgoing securityList() {
        return new Outgoing("x").set(Tag.SECURITY_LIST_REQUEST_TYPE, "4");
    }

    /** Asks for today's positions. @param account empty for none */
    public static Outgoing positions(String account) {
        return new Outgoing("AN")
                .set(Tag.POS_REQ_TYPE, "0")
                .setIfAny(Tag.ACCOUNT, account)
                .set(Tag.ACCOUNT_TYPE, "1")
                .set(Tag.CLEARING_BUSINESS_DATE, LocalDate.now(ZoneOffset.UTC).format(DateTimeFormatter.BASIC_ISO_DATE))
                .setTime();
    }

    public Outgoing set(Tag tag, String value) {
        setString(tag.number, value);
        return this;
    }

    public Outgoing set(Tag tag, long value) {
        return set(tag, Long.toString(value));
    }

    public Outgoing set(Tag tag, BigDecimal value) {
        return set(tag, value.toPlainString());
    }

    public Outgoing setIfAny(Tag tag, String value) {
        setIfAny(this, tag, value);
        return this;
    }

    public static void setIfAny(Message message, Tag tag, String value) {
        if (!value.isEmpty()) {
            message.setString(tag.number, value);
        }
    }

    /** The time of what it asks for, which is now. */
    public Outgoing setTime() {
        return setTime(Instant.now());
    }

    public Outgoing setTime(Instant time) {
        return set(Tag.TRANSACT_TIME, TIME.format(time));
    }

    /** Adds entries of one field each. */
    public Outgoing add(Tag count, Tag tag, List<String> values) {
        for (String value : values) {
            Group entry = new Group(count.number, tag.number);
            entry.setString(tag.number, value);
            addGroup(entry);
        }
        return this;
    }

    /** Adds a group with one instrument. */
    public Outgoing addInstrument(Map<Tag, String> names) {
        int[] order = {Tag.SYMBOL.number, Tag.SECURITY_ID.number, Tag.SECURITY_ID_SOURCE.number, 0};
        Group entry = new Group(Tag.NO_RELATED_SYM.number, Tag.SYMBOL.number, order);
        names.forEach((tag, name) -> entry.setString(tag.number, name));
        addGroup(entry);
        return this;
    }

    /** Its number in the session, once it was sent. */
    public long sequenceNumber() {
        return Long.parseLong(header(this, SEQUENCE_NUMBER));
    }

    public static String typeOf(Message message) {
        return header(message, Tag.MSG_TYPE.number);
    }

    private static String header(Message message, int tag) {
        try {
            return message.getHeader().getString(tag);
        } catch (FieldNotFound e) {
            throw new IllegalStateException("a message without field " + tag, e);
        }
    }
}
