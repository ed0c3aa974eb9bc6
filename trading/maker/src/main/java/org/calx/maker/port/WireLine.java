package org.calx.maker.port;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * A line of a recorded session: {@code TIME SIGN TEXT}. In the text {@code |} stands for FIX's separator, and a backslash comes before {@code |},
 * itself, and the {@code n} and {@code r} of a line's end.
 *
 * @param timeNs of the poll in or after which it happened, nanoseconds since 1970-01-01
 */
public record WireLine(long timeNs, Kind kind, String text) {
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);
    private static final char SEPARATOR = '\u0001';

    /** What has happened. */
    public enum Kind {
        /** A connection is open. */
        OPENED('+'),
        /** It has ended, and why. */
        LOST('-'),
        /** A message of the venue. */
        HEARD('<'),
        /** A message of the port. */
        SENT('>'),
        /** The call to the port for which it sent what follows. */
        CALL('!'),
        /** A value that the port has had {@link Tap#keep kept}, behind its name. */
        KEPT('=');

        private final String sign;

        Kind(char sign) {
            this.sign = String.valueOf(sign);
        }
    }

    /** Reads one. @throws IllegalArgumentException if it is none */
    public static WireLine of(String line) {
        String[] cells = line.split(" ", 3);
        try {
            long timeNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(cells[0]));
            for (Kind kind : Kind.values()) {
                if (cells.length > 1 && kind.sign.equals(cells[1])) {
                    return new WireLine(timeNs, kind, cells.length > 2 ? read(cells[2]) : "");
                }
            }
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("does not begin with a time", e);
        }
        throw new IllegalArgumentException("has none of + - < > ! = behind its time");
    }

    private static String read(String written) {
        StringBuilder text = new StringBuilder(written.length());
        boolean isEscaped = false;
        for (char each : written.toCharArray()) {
            if (isEscaped) {
                text.append(each == 'n' ? '\n' : each == 'r' ? '\r' : each);
            } else if (each != '\\') {
                text.append(each == '|' ? SEPARATOR : each);
            }
            isEscaped = !isEscaped && each == '\\';
        }
        return text.toString();
    }

    /** A text as a line has it. */
    static String written(String text) {
        return text.replace("\\", "\\\\")
                .replace("|", "\\|")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace(SEPARATOR, '|');
    }

    /** As a file has it, without the line's end. */
    @Override
    public String toString() {
        return TIME.format(Instant.EPOCH.plusNanos(timeNs)) + " " + kind.sign
                + (text.isEmpty() ? "" : " " + written(text));
    }
}
