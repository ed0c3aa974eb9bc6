package org.calx.fix.message;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import org.calx.model.Side;
import quickfix.DataDictionary;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.Message;

/**
 * Builds a message, or one entry of a group, for one version. Empty values are left out, and so are fields that the version does not
 * define at that place: the same code serves FIX 4.4 and 5.0 SP2, and clients can validate with the standard dictionaries.
 */
public final class Reply {
    private static final int MICROS_DIGITS = 6;

    private final String type;
    private final DataDictionary dictionary;
    private final FieldMap fields;

    /** An empty message with this MsgType. */
    public Reply(FixVersion version, String type) {
        this(type, version.application(), new Message());
        message().getHeader().setString(Tag.MSG_TYPE, type);
    }

    private Reply(String type, DataDictionary dictionary, FieldMap fields) {
        this.type = type;
        this.dictionary = dictionary;
        this.fields = fields;
    }

    /** Micros as a decimal without trailing zeros. */
    public static String decimal(long micros) {
        return BigDecimal.valueOf(micros, MICROS_DIGITS).stripTrailingZeros().toPlainString();
    }

    /** The code of a side. */
    public static char side(Side side) {
        return side == Side.BUY ? '1' : '2';
    }

    public Reply set(int tag, String value) {
        if (!value.isEmpty()
                && (fields instanceof Group ? dictionary.isField(tag) : dictionary.isMsgField(type, tag))) {
            fields.setString(tag, value);
        }
        return this;
    }

    public Reply set(int tag, long value) {
        return set(tag, Long.toString(value));
    }

    public Reply set(int tag, char value) {
        return set(tag, String.valueOf(value));
    }

    public Reply set(int tag, boolean value) {
        return set(tag, value ? "Y" : "N");
    }

    /** Whether the version has this value of a field. */
    public boolean allows(int tag, String value) {
        return dictionary.isFieldValue(tag, value);
    }

    /** Sets a price or an amount. */
    public Reply micros(int tag, long micros) {
        return set(tag, decimal(micros));
    }

    /** Sets a timestamp from nanoseconds since 1970. */
    public Reply time(int tag, long timestampNs) {
        return set(tag, Frames.timestamp(Instant.ofEpochSecond(0, timestampNs)));
    }

    /** Sets a date from days since 1970. */
    public Reply date(int tag, int day) {
        return set(tag, DateTimeFormatter.BASIC_ISO_DATE.format(LocalDate.ofEpochDay(day)));
    }

    /** Copies those of these fields that a request has. */
    public Reply echo(Fields request, int... tags) {
        for (int tag : tags) {
            set(tag, request.text(tag, ""));
        }
        return this;
    }

    /** Adds an entry to a repeating group. @return the entry */
    public Reply add(int countTag) {
        DataDictionary.GroupInfo group = dictionary.getGroup(type, countTag);
        Group entry = new Group(
                countTag, group.getDelimiterField(), group.getDataDictionary().getOrderedFields());
        fields.addGroupRef(entry);
        return new Reply(type, group.getDataDictionary(), entry);
    }

    /** The message; not for an entry of a group. */
    public Message message() {
        return (Message) fields;
    }
}
