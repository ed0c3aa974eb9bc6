package org.calx.broker.core;

import java.util.List;
import org.calx.broker.money.Account;
import org.calx.broker.money.Statement;
import org.calx.model.internal.DayLots;

/** Matches a date's statement lines in one instrument by the venue's rule for today's and yesterday's lots. */
final class TodaysTrades {
    /** Ends the reference of a close-today order's lines. */
    static final String CLOSE_TODAY = " close_today";

    private TodaysTrades() {}

    /** The lots of a position that were opened on this business date; negative if short. */
    static long todayLots(Account account, String instrument) {
        List<Statement.Line> trades = of(account.lines(), instrument);
        DayLots lots = new DayLots(account.lots(instrument) - tradedLots(trades), 0);
        trades.forEach(trade -> book(lots, trade));
        return lots.todayLots();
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
    static List<DayLots.Parcel> book(DayLots lots, Statement.Line trade) {
        return lots.trade(trade.lots(), trade.priceMicros(), trade.reference().endsWith(CLOSE_TODAY));
    }
}
