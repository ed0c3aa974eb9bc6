package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import org.calx.broker.money.Account;
import org.calx.broker.money.Statement;
import org.calx.model.internal.DayLots;

/** Matches a date's statement lines in one instrument by the venue's rule for today's and yesterday's lots. */
final class TodaysTrades {
    /** Ends the reference of a close-today order's lines. */
    static final String CLOSE_TODAY = " close_today";

    private final DayLots today = new DayLots();
    private final long previousPriceMicros;
    private long positionLots;

    /** Starts a date with a position, which is negative if short. */
    TodaysTrades(long openingLots, long previousPriceMicros) {
        positionLots = openingLots;
        this.previousPriceMicros = previousPriceMicros;
    }

    /** The lots of a position that were opened on this business date; negative if short. */
    static long todayLots(Account account, String instrument) {
        List<Statement.Line> trades = of(account.lines(), instrument);
        TodaysTrades day = new TodaysTrades(account.lots(instrument) - tradedLots(trades), 0);
        trades.forEach(day::book);
        return Long.signum(day.positionLots) * day.today.lots();
    }

    static List<Statement.Line> of(List<Statement.Line> lines, String instrument) {
        return lines.stream()
                .filter(line ->
                        line.kind() == Statement.Kind.TRADE && line.instrument().equals(instrument))
                .toList();
    }

    static long tradedLots(List<Statement.Line> trades) {
        return trades.stream().mapToLong(Statement.Line::lots).sum();
    }

    /** Returns what the trade has closed. */
    List<DayLots.Parcel> book(Statement.Line trade) {
        long heldLots = Math.max(0, -Long.signum(trade.lots()) * positionLots);
        long closedLots = Math.min(Math.abs(trade.lots()), heldLots);
        long olderLots = today.olderLots(closedLots, heldLots, trade.reference().endsWith(CLOSE_TODAY));
        List<DayLots.Parcel> closed = new ArrayList<>();
        if (olderLots > 0) {
            closed.add(new DayLots.Parcel(olderLots, previousPriceMicros, false));
        }
        closed.addAll(today.take(closedLots - olderLots));
        today.add(Math.abs(trade.lots()) - closedLots, trade.priceMicros());
        positionLots += trade.lots();
        return closed;
    }
}
