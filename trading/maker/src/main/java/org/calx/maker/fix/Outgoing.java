package org.calx.maker.fix;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.calx.maker.Picture;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;

/** A message that a port sends. The session adds its number, times and names. */
final class Outgoing extends Message {
    private static final long serialVersionUID = 1;
    private static final int SEQUENCE_NUMBER = 34;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** @param type as {@code MsgType} has it */
    Outgoing(String type) {
        getHeader().setString(Tag.MSG_TYPE.number, type);
    }

    /** For all orders; like the three below it has no id yet. */
    static Outgoing massCancel() {
        return new Outgoing("q").set(Tag.MASS_CANCEL_REQUEST_TYPE, "7").setTime();
    }

    /** Asks for all orders. @param account empty for none */
    static Outgoing massStatus(String account) {
        return new Outgoing("AF").set(Tag.MASS_STATUS_REQ_TYPE, "7").setIfAny(Tag.ACCOUNT, account);
    }

    /** Asks for all instruments. */
    static Outgoing securityList() {
        return new Outgoing("x").set(Tag.SECURITY_LIST_REQUEST_TYPE, "4");
    }

    /** Asks for today's positions. @param account empty for none */
    static Outgoing positions(String account) {
        return new Outgoing("AN")
                .set(Tag.POS_REQ_TYPE, "0")
                .setIfAny(Tag.ACCOUNT, account)
                .set(Tag.ACCOUNT_TYPE, "1")
                .set(Tag.CLEARING_BUSINESS_DATE, LocalDate.now(ZoneOffset.UTC).format(DateTimeFormatter.BASIC_ISO_DATE))
                .setTime();
    }

    /** Tells who has asked of two orders in the book. It is indicative: what trades are the orders. */
    static Outgoing quote(String requestId, Listed instrument, Picture.Quote bid, Picture.Quote ask) {
        Outgoing quote = new Outgoing("S")
                .setIfAny(Tag.QUOTE_REQ_ID, requestId)
                .set(Tag.QUOTE_TYPE, "0")
                .set(Tag.BID_PX, instrument.price(bid.priceTicks()))
                .set(Tag.BID_SIZE, bid.lots())
                .set(Tag.OFFER_PX, instrument.price(ask.priceTicks()))
                .set(Tag.OFFER_SIZE, ask.lots())
                .setTime();
        instrument.names().forEach(quote::set);
        return quote;
    }

    Outgoing set(Tag tag, String value) {
        setString(tag.number, value);
        return this;
    }

    Outgoing set(Tag tag, long value) {
        return set(tag, Long.toString(value));
    }

    Outgoing set(Tag tag, BigDecimal value) {
        return set(tag, value.toPlainString());
    }

    Outgoing setIfAny(Tag tag, String value) {
        setIfAny(this, tag, value);
        return this;
    }

    static void setIfAny(Message message, Tag tag, String value) {
        if (!value.isEmpty()) {
            message.setString(tag.number, value);
        }
    }

    /** The time of what it asks for, which is now. */
    Outgoing setTime() {
        return set(Tag.TRANSACT_TIME, TIME.format(Instant.now()));
    }

    /** Adds entries of one field each. */
    Outgoing add(Tag count, Tag tag, List<String> values) {
        for (String value : values) {
            Group entry = new Group(count.number, tag.number);
            entry.setString(tag.number, value);
            addGroup(entry);
        }
        return this;
    }

    /** Adds a group with one instrument. */
    Outgoing add(Listed instrument) {
        int[] order = {Tag.SYMBOL.number, Tag.SECURITY_ID.number, Tag.SECURITY_ID_SOURCE.number, 0};
        Group entry = new Group(Tag.NO_RELATED_SYM.number, Tag.SYMBOL.number, order);
        instrument.names().forEach((tag, name) -> entry.setString(tag.number, name));
        addGroup(entry);
        return this;
    }

    /** Its number in the session, once it was sent. */
    long sequenceNumber() {
        return Long.parseLong(header(this, SEQUENCE_NUMBER));
    }

    static String typeOf(Message message) {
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
