package org.calx.broker.internal.bank;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.broker.money.Segregation;
import org.calx.support.Money;

/**
 * The open items between the books and the bank in one currency. The balances decide whether the two agree. Items are
 * paired by amount, to find the bookings that are still in transit. Days count from the epoch.
 */
public final class BankBook {
    /** How long a bank may take for a payment that the broker or a venue has ordered, with a weekend. */
    public static final int TRANSIT_DAYS = 4;

    private final List<Booking> unconfirmed = new ArrayList<>();
    private final List<Line> unbooked = new ArrayList<>();
    private Statement last = new Statement(0, 0, List.of());

    /**
     * A change of the bank balance in the books.
     *
     * @param party the client or the venue
     * @param dueDay the first day whose closing balance must include it
     */
    public record Booking(String party, String reference, long amountMicros, long dueDay) {}

    /** An entry of a statement. Money that came in is positive. */
    public record Line(long day, long amountMicros) {}

    /** The bank's balance on a day, with the entries that led to it. */
    public record Statement(long day, long closingMicros, List<Line> lines) {}

    /** The state for a new journal file. */
    public record Saved(Statement last, List<Booking> unconfirmed, List<Line> unbooked) {}

    /**
     * Notes a booking. It stays open unless the bank has shown it already.
     *
     * @param booksMicros the books' balance before it
     */
    public void add(Booking booking, long booksMicros) {
        long amount = booking.amountMicros();
        boolean isExplained =
                removeFirst(unbooked, line -> line.amountMicros() == amount) || amount == differenceMicros(booksMicros);

        if (!isExplained) {
            long dueDay = Math.max(booking.dueDay(), last.day() + 1);
            unconfirmed.add(new Booking(booking.party(), booking.reference(), amount, dueDay));
        }
        clearIfAgreed(booksMicros + amount);
    }

    /** Takes a statement, which may repeat the entries of earlier ones. */
    public void reconcile(Statement statement, long booksMicros) {
        List<Line> seen = new ArrayList<>(last.lines());
        for (Line line : statement.lines()) {
            boolean isNew = line.day() >= last.day() && !seen.remove(line);
            if (isNew && !removeFirst(unconfirmed, open -> open.amountMicros() == line.amountMicros())) {
                unbooked.add(line);
            }
        }
        List<Line> ofLastDay = Stream.concat(seen.stream(), statement.lines().stream())
                .filter(line -> line.day() == statement.day())
                .toList();
        last = new Statement(statement.day(), statement.closingMicros(), ofLastDay);
        if (last.closingMicros() == booksMicros && differenceMicros(booksMicros) != 0) {
            // The bank has paid all that was in transit, in a batch or without listing it.
            unconfirmed.clear();
        }
        clearIfAgreed(booksMicros);
    }

    /** Items that add up to nothing, such as a batch and its payments, need no pairs. */
    private void clearIfAgreed(long booksMicros) {
        if (differenceMicros(booksMicros) != 0) {
            clearReversed();
        }
        if (differenceMicros(booksMicros) == 0) {
            unbooked.clear();
            unconfirmed.removeIf(open -> !isInTransit(open));
        }
    }

    /** The opposite of a booking that the bank lacks is its reversal, for which no money will move. */
    private void clearReversed() {
        for (Booking missing :
                unconfirmed.stream().filter(open -> !isInTransit(open)).toList()) {
            Predicate<Booking> reverses =
                    open -> open.party().equals(missing.party()) && open.amountMicros() == -missing.amountMicros();
            if (unconfirmed.contains(missing) && removeFirst(unconfirmed, reverses)) {
                unconfirmed.remove(missing);
            }
        }
    }

    private boolean isInTransit(Booking booking) {
        return booking.dueDay() > last.day();
    }

    private long differenceMicros(long booksMicros) {
        long transitMicros = unconfirmed.stream()
                .filter(this::isInTransit)
                .mapToLong(Booking::amountMicros)
                .sum();
        return last.closingMicros() + transitMicros - booksMicros;
    }

    private static <T> boolean removeFirst(List<T> items, Predicate<T> fits) {
        return items.stream().filter(fits).findFirst().map(items::remove).orElse(false);
    }

    /** Repeats a segregation report with the bank's balance. Money on its way in or out does not count as held. */
    public MoneyProof prove(Segregation byBooks, long booksMicros) {
        long leavingMicros = unconfirmed.stream()
                .filter(this::isInTransit)
                .mapToLong(open -> Math.max(0, -open.amountMicros()))
                .sum();
        long excessMicros = byBooks.excessMicros() - booksMicros + last.closingMicros() - leavingMicros;
        long differenceMicros = differenceMicros(booksMicros);
        boolean isUsed = booksMicros != 0 || byBooks.owedMicros() != 0 || !unconfirmed.isEmpty();
        MoneyProof.Status status = MoneyProof.Status.PROVED;
        if (isUsed
                && last.day() < weekdayBefore(LocalDate.parse(byBooks.date())).toEpochDay()) {
            status = MoneyProof.Status.STATEMENT_DUE;
        } else if (differenceMicros != 0) {
            status = MoneyProof.Status.DIFFERS;
        } else if (excessMicros < 0) {
            status = MoneyProof.Status.SHORT;
        }
        String date = last.day() == 0 ? "" : LocalDate.ofEpochDay(last.day()).toString();
        return new MoneyProof(
                byBooks.currency(),
                status,
                date,
                last.closingMicros(),
                booksMicros,
                differenceMicros,
                byBooks.owedMicros(),
                excessMicros,
                openItems());
    }

    private static LocalDate weekdayBefore(LocalDate date) {
        LocalDate before = date.minusDays(1);
        return before.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 ? before.with(DayOfWeek.FRIDAY) : before;
    }

    private List<String> openItems() {
        List<String> items = new ArrayList<>();
        for (Line line : unbooked) {
            items.add("not booked: " + new Money(line.amountMicros()) + " on " + LocalDate.ofEpochDay(line.day()));
        }
        for (Booking open : unconfirmed) {
            String state = isInTransit(open) ? "not yet confirmed" : "not at the bank";
            items.add("%s: %s for %s (%s)"
                    .formatted(state, new Money(open.amountMicros()), open.party(), open.reference()));
        }
        return items;
    }

    /** Returns the day of the last statement, or 0. */
    public long statementDay() {
        return last.day();
    }

    /** Returns a copy of the state. */
    public Saved save() {
        return new Saved(last, List.copyOf(unconfirmed), List.copyOf(unbooked));
    }

    /** Gives an empty book a saved state. */
    public void restore(Saved saved) {
        last = saved.last();
        unconfirmed.addAll(saved.unconfirmed());
        unbooked.addAll(saved.unbooked());
    }
}
