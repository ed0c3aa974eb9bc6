package org.calx.fix.message;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.calx.model.LongLabel;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import quickfix.FieldConvertError;
import quickfix.FieldMap;
import quickfix.field.converter.UtcTimestampConverter;

/** Reads the body of a validated message, or one entry of a group. What cannot be read exactly is a {@link Rejection}. */
public record Fields(FieldMap map) {
    private static final int MAX_NUMBER_LENGTH = 40;
    private static final int MAX_ID_LENGTH = 64;
    private static final int MICROS_DIGITS = 6;

    public boolean has(int tag) {
        return map.isSetField(tag);
    }

    /** A field that must be there. */
    public String text(int tag) {
        return map.getOptionalString(tag).orElseThrow(() -> Rejection.invalid(tag, "is missing"));
    }

    public String text(int tag, String otherwise) {
        return map.getOptionalString(tag).orElse(otherwise);
    }

    /** An identifier that the acceptor keeps. */
    public String id(int tag) {
        String id = text(tag);
        if (id.length() > MAX_ID_LENGTH || !LongLabel.fits(id)) {
            throw Rejection.invalid(tag, "must be at most " + MAX_ID_LENGTH + " printable ASCII characters");
        }
        return id;
    }

    /** Whether a field is there and Y. */
    public boolean flag(int tag) {
        return "Y".equals(text(tag, "N"));
    }

    /** A whole number, such as a quantity; {@code 5.00} is one. */
    public long whole(int tag) {
        return scaled(tag, 0, "must be a whole number");
    }

    public long whole(int tag, long otherwise) {
        return has(tag) ? whole(tag) : otherwise;
    }

    /** A price in ticks. */
    public long ticks(int tag, InstrumentView instrument) {
        long tickMicros = instrument.product.spec.tickMicros();
        long micros = scaled(tag, MICROS_DIGITS, "is not a valid price");
        if (micros % tickMicros != 0) {
            throw new Rejection(
                    "PRICE_WRONG_TICK", "tag " + tag + " must be a multiple of the tick " + Reply.decimal(tickMicros));
        }
        return micros / tickMicros;
    }

    private long scaled(int tag, int digits, String problem) {
        String text = text(tag);
        if (text.length() > MAX_NUMBER_LENGTH || text.indexOf('e') >= 0 || text.indexOf('E') >= 0) {
            throw Rejection.invalid(tag, problem);
        }
        try {
            return new BigDecimal(text).movePointRight(digits).longValueExact();
        } catch (ArithmeticException | NumberFormatException _) {
            throw Rejection.invalid(tag, problem);
        }
    }

    /** A UTCTimestamp in nanoseconds since 1970. */
    public long timestampNs(int tag) {
        try {
            return ChronoUnit.NANOS.between(
                    Instant.EPOCH,
                    UtcTimestampConverter.convertToLocalDateTime(text(tag)).toInstant(ZoneOffset.UTC));
        } catch (FieldConvertError | ArithmeticException | DateTimeException _) {
            throw Rejection.invalid(tag, "is not a valid time");
        }
    }

    public Side side(int tag) {
        return switch (text(tag)) {
            case "1" -> Side.BUY;
            case "2" -> Side.SELL;
            default -> throw Rejection.invalid(tag, "must be 1 (buy) or 2 (sell)");
        };
    }

    /** The instrument that a field names. */
    public InstrumentView instrument(int tag, Listings listings) {
        String symbol = text(tag);
        return listings.bySymbol(symbol)
                .orElseThrow(() -> new Rejection(RejectReason.UNKNOWN_INSTRUMENT, "there is no instrument " + symbol));
    }

    /** The entries of a repeating group. */
    public List<Fields> group(int countTag) {
        return map.hasGroup(countTag)
                ? map.getGroups(countTag).stream().map(Fields::new).toList()
                : List.of();
    }

    /** Rejects any other field: ignoring it could change what the client meant. */
    public void allowOnly(Set<Integer> tags) {
        map.iterator().forEachRemaining(field -> {
            if (!tags.contains(field.getTag())) {
                throw new Rejection("NOT_IMPLEMENTED", "tag " + field.getTag() + " is not supported in this message");
            }
        });
    }
}
