package org.calx.app.records;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import org.calx.model.Decimals;
import org.calx.support.Money;
import org.calx.view.Transaction;
import org.calx.view.internal.HeldCash;
import org.calx.view.records.StatementLine;

/** Numbers, times and kinds of a statement as text. */
final class Words {
    private static final long NS_PER_SECOND = 1_000_000_000L;

    private Words() {}

    /** Hundredths as {@code 12.50}. */
    static String cents(long cents) {
        return Decimals.format(cents, 2, 2);
    }

    /** Micros with at least two digits and as many as they have. */
    static String price(long micros) {
        return new Money(micros).toString();
    }

    static String date(int day) {
        return LocalDate.ofEpochDay(day).toString();
    }

    /** Log time, UTC. */
    static Instant time(Transaction cause) {
        return Instant.ofEpochSecond(
                Math.floorDiv(cause.timestampNs, NS_PER_SECOND), Math.floorMod(cause.timestampNs, NS_PER_SECOND));
    }

    /** Why the line is there, such as {@code trading_fee}; the cause itself where no cash moved. */
    static String kind(StatementLine line) {
        Enum<?> cause = line.cause().moveReason() == null
                ? line.cause().kind
                : line.cause().moveReason();
        Enum<?> kind = line.kind() == null ? cause : line.kind();
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** Why held cash moved, such as {@code payment}. */
    static String kind(HeldCash.Line line) {
        return line.kind().name().toLowerCase(Locale.ROOT);
    }

    static String symbol(Transaction cause) {
        return cause.instrument == null ? "" : cause.instrument.spec.symbol();
    }
}
