package org.calx.supervision.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.calx.model.Currency;

/** Matches an account's purchases and sales of one instrument. Amounts are exact, but for the division of an average. */
public final class TaxLots {
    /** Which open lots a closing trade takes. */
    public enum Method {
        FIFO,
        LIFO,
        AVERAGE
    }

    /** Lots that were closed; negative for a short position. The gain is before fees. */
    public record Disposal(
            String instrument,
            LocalDate opened,
            LocalDate closed,
            long lots,
            BigDecimal openPrice,
            BigDecimal closePrice,
            BigDecimal gain,
            Currency currency) {}

    private record Lot(LocalDate opened, long lots, BigDecimal price) {}

    private final Deque<Lot> open = new ArrayDeque<>();
    private final Method method;
    private final String instrument;
    private final long unitsPerLot;
    private final Currency currency;

    /** No lots are open. */
    public TaxLots(Method method, String instrument, long unitsPerLot, Currency currency) {
        this.method = method;
        this.instrument = instrument;
        this.unitsPerLot = unitsPerLot;
        this.currency = currency;
    }

    /** Buys lots, or sells if they are negative. @return what that closes */
    public List<Disposal> trade(LocalDate date, long lots, BigDecimal price) {
        List<Disposal> closed = new ArrayList<>();
        long left = lots;
        while (left != 0 && !open.isEmpty() && Long.signum(open.getFirst().lots) != Long.signum(left)) {
            Lot lot = open.removeFirst();
            long taken = Long.signum(lot.lots) * Math.min(Math.abs(lot.lots), Math.abs(left));
            BigDecimal gain = price.subtract(lot.price).multiply(BigDecimal.valueOf(taken * unitsPerLot));
            closed.add(new Disposal(
                    instrument,
                    lot.opened,
                    date,
                    taken,
                    lot.price,
                    price,
                    gain.setScale(2, RoundingMode.HALF_EVEN),
                    currency));
            if (taken != lot.lots) {
                open.addFirst(new Lot(lot.opened, lot.lots - taken, lot.price));
            }
            left += taken;
        }
        if (left != 0) {
            add(new Lot(date, left, price));
        }
        return closed;
    }

    private void add(Lot lot) {
        if (method == Method.AVERAGE && !open.isEmpty()) {
            Lot old = open.removeFirst();
            BigDecimal cost = old.price
                    .multiply(BigDecimal.valueOf(old.lots))
                    .add(lot.price.multiply(BigDecimal.valueOf(lot.lots)));
            open.add(new Lot(
                    old.opened,
                    old.lots + lot.lots,
                    cost.divide(BigDecimal.valueOf(old.lots + lot.lots), MathContext.DECIMAL64)));
        } else if (method == Method.LIFO) {
            open.addFirst(lot);
        } else {
            open.addLast(lot);
        }
    }
}
