package org.calx.operations.manual;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.model.Digest;
import org.calx.model.OperatorCommand;
import org.calx.model.PublicKey;
import org.calx.operations.day.VenueTime;
import org.calx.view.Listings;
import org.calx.view.VenueMirror;

/**
 * What an operator's command orders, in words: its name, then each value by its name, in the unit that the name ends with. Products and
 * instruments go by their codes.
 */
public final class OrderWords {
    private static final int MICRO_DIGITS = 6;
    private static final int BPS_DIGITS = 2;

    private final Listings listings;

    /** With the names that this venue has. */
    public OrderWords(VenueMirror venue) {
        listings = venue.listings();
    }

    /** Such as {@code withdraw: account 7, currency USD, amount 5}; empty for a command that this version does not know. */
    public String of(OperatorCommand command) {
        return command == null ? "" : words(command.getClass().getSimpleName()) + ": " + values((Record) command);
    }

    /** The values alone, of an event too. */
    public String values(Record row) {
        return Arrays.stream(row.getClass().getRecordComponents())
                .map(component -> value(component.getName(), read(component, row)))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static Object read(RecordComponent component, Record row) {
        try {
            return component.getAccessor().invoke(row);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a record that cannot be read: " + row.getClass(), e);
        }
    }

    private String value(String name, Object value) {
        return switch (value) {
            case null -> "";
            case Digest digest -> words(name) + " " + digest.hex();
            case PublicKey key -> words(name) + " " + (key.equals(PublicKey.NONE) ? "none" : key.hex());
            case Record row -> values(row);
            case Optional<?> maybe -> maybe.map(present -> value(name, present)).orElse("");
            case List<?> rows ->
                rows.isEmpty()
                        ? ""
                        : words(name)
                                + rows.stream()
                                        .map(row -> row instanceof Record each ? values(each) : row.toString())
                                        .collect(Collectors.joining("; ", " [", "]"));
            case Number number -> number(name, number.longValue());
            default -> words(name) + " " + value;
        };
    }

    private String number(String name, long value) {
        if ("productId".equals(name)) {
            return "product "
                    + listings.productById((int) value)
                            .map(product -> product.spec.code())
                            .orElse("" + value);
        }
        if ("instrumentId".equals(name)) {
            return "instrument "
                    + listings.byId((int) value)
                            .map(instrument -> instrument.spec.symbol())
                            .orElse("" + value);
        }
        for (Unit unit : Unit.values()) {
            if (name.endsWith(unit.ending)) {
                return words(name.substring(0, name.length() - unit.ending.length())) + " " + unit.text(value);
            }
        }
        return words(name) + " " + value;
    }

    /** {@code makerFee} as {@code maker fee}. */
    private static String words(String name) {
        return name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    /** What names end with, the longer endings first. */
    private enum Unit {
        MICROS_PER_LOT("MicrosPerLot") {
            @Override
            String text(long value) {
                return decimal(value, MICRO_DIGITS) + " a lot";
            }
        },
        MICROS("Micros") {
            @Override
            String text(long value) {
                return decimal(value, MICRO_DIGITS);
            }
        },
        MILLIONTHS("Millionths") {
            @Override
            String text(long value) {
                return decimal(value, MICRO_DIGITS - 2) + "%";
            }
        },
        BPS("Bps") {
            @Override
            String text(long value) {
                return decimal(value, BPS_DIGITS) + "%";
            }
        },
        BASE("BaseNs") {
            @Override
            String text(long value) {
                return VenueTime.instant(value).toString();
            }
        },
        TRADED("tradedNs") {
            @Override
            String text(long value) {
                return "traded " + VenueTime.instant(value);
            }
        },
        DURATION("Ns") {
            @Override
            String text(long value) {
                return Duration.ofNanos(value).toString().substring(2).toLowerCase(Locale.ROOT);
            }
        },
        DAY("Day") {
            @Override
            String text(long value) {
                return LocalDate.ofEpochDay(value).toString();
            }
        },
        ID("Id") {
            @Override
            String text(long value) {
                return Long.toString(value);
            }
        };

        private final String ending;

        Unit(String ending) {
            this.ending = ending;
        }

        abstract String text(long value);

        private static String decimal(long value, int digits) {
            return BigDecimal.valueOf(value, digits).stripTrailingZeros().toPlainString();
        }
    }
}
