package org.calx.supervision.report;

import java.io.Writer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.store.Store;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.history.Backtest;
import org.calx.supervision.history.Dimension;
import org.calx.supervision.history.OrderRecorder;
import org.calx.supervision.history.Parties;
import org.calx.supervision.history.Replay;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Facts;
import org.calx.supervision.market.Market;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.calx.supervision.surveillance.Threshold;

/** The reports of a business date. They read the store in short transactions, so the service may go on running. */
public final class Reports {
    private static final int MAX_NAMED_ACCOUNTS = 20;

    private final Store store;
    private final LongFunction<Parties> parties;

    /** Reports from this store. */
    public Reports(Store store, Parties parties) {
        this(_ -> parties, store);
    }

    /** The same with customers who change. @param parties as they were at each leaf of the audit log */
    public static Reports asOfEachEvent(Store store, LongFunction<Parties> parties) {
        return new Reports(parties, store);
    }

    private Reports(LongFunction<Parties> parties, Store store) {
        this.store = store;
        this.parties = parties;
    }

    private Replay replay(LocalDate date) {
        return replays(date, 1).getFirst();
    }

    /** Replays of the same entries, for a report that must know its totals first and cannot hold a day's trades in memory. */
    private List<Replay> replays(LocalDate date, int count) {
        return store.transact(transaction -> {
            if (transaction.number("SELECT COUNT(*) FROM market_day WHERE day = ?", date.toEpochDay()) == 0) {
                throw new UserError(
                        ExitCode.NOT_FOUND,
                        "the audit log has no business date " + date + "; its last is "
                                + LocalDate.ofEpochDay(transaction.number("SELECT MAX(day) FROM market_day")));
            }
            return Stream.generate(() -> Replay.ofDays(transaction, date.toEpochDay(), date.toEpochDay()))
                    .limit(count)
                    .toList();
        });
    }

    /** Passes on every order event with its dimensions. */
    public void orderRecords(LocalDate date, Consumer<Map<Dimension, String>> taker) {
        Replay replay = replay(date);
        replay.finish(
                store,
                new OrderRecorder(
                        replay.market(new Conduct() {}),
                        parties,
                        id -> true,
                        id -> store.transact(transaction -> AuditLog.find(transaction, AuditLog.Key.ORDER, id)),
                        taker));
    }

    /** Writes {@code auth.113}. @return the number of records; the schema has no form for none */
    public long orders(LocalDate date, Writer out) {
        try (OrderBookReport report = new OrderBookReport(out, parties.apply(0), date)) {
            orderRecords(date, report);
            return report.count();
        }
    }

    /**
     * Writes {@code auth.016}.
     *
     * @return the number of trades and corrections; the schema has no form for none
     * @throws UserError if a party has no identifier, since a report without its trades would be false
     */
    public long transactions(LocalDate date, Writer out) {
        List<Replay> passes = replays(date, 2);
        NavigableSet<Integer> unknown = new TreeSet<>();
        long[] count = {0};
        deals(passes.getFirst(), reported -> {
            count[0]++;
            Stream.of(reported.deal().buyer(), reported.deal().seller())
                    .filter(account -> !TradeReports.isIdentified(reported.parties(), account))
                    .forEach(unknown::add);
        });
        if (!unknown.isEmpty()) {
            throw new UserError(
                    ExitCode.FAILED,
                    "accounts " + unknown.stream().limit(MAX_NAMED_ACCOUNTS).toList()
                            + " traded, but have no approved application; onboard them first");
        }
        TradeReports.transactions(out, taker -> deals(passes.getLast(), taker));
        return count[0];
    }

    /** Writes {@code auth.030}. @return the number of reports in it */
    public long derivatives(LocalDate date, Writer out) {
        List<Replay> passes = replays(date, 2);
        long[] count = {0};
        Market end = deals(passes.getFirst(), _ -> count[0]++);
        long next = store.transact(transaction ->
                transaction.number("SELECT MIN(first_leaf) FROM market_day WHERE day > ?", date.toEpochDay()));
        return TradeReports.derivatives(
                out,
                taker -> deals(passes.getLast(), taker),
                count[0],
                end,
                parties.apply(next == 0 ? Long.MAX_VALUE : next - 1));
    }

    /** Surveillance at the end of a date, with its market, bulletin and profiles. */
    public Surveillance endOf(
            LocalDate date, Map<Threshold, Double> thresholds, Facts.RuleSet trial, Consumer<Alert> alerts) {
        return new Backtest(replay(date), thresholds, trial, alerts).finish(store);
    }

    /** An account's yearly tax report. */
    public TaxYear.Result tax(int accountId, int year, TaxLots.Method method, TaxYear.Rates rates) {
        Replay replay = store.transact(transaction -> Replay.ofDays(transaction, 0, Integer.MAX_VALUE));
        TaxYear taxYear = new TaxYear(replay.market(new Conduct() {}), accountId);
        replay.finish(store, taxYear);
        return taxYear.result(year, method, rates);
    }

    /** @return the market at the end */
    private Market deals(Replay replay, Consumer<TradeReports.Reported> taker) {
        Market market = replay.market(new Conduct() {});
        replay.finish(store, step -> {
            if (step.event() != null) {
                Deal.of(step, market).map(deal -> reported(deal, step)).ifPresent(taker);
                market.apply(step.timeNs(), step.event());
            }
        });
        return market;
    }

    /** A correction repeats the time and the parties of its trade, which may be of an earlier date. */
    private TradeReports.Reported reported(Deal deal, Replay.Step step) {
        Replay.Step trade = deal.action() == Deal.Action.NEW
                ? step
                : Replay.Step.of(store.transact(t -> AuditLog.find(t, AuditLog.Key.TRADE, deal.tradeId()))
                        .getFirst());
        return new TradeReports.Reported(
                deal, parties.apply(trade.logged().leaf()), Instant.ofEpochSecond(0, trade.timeNs()));
    }
}
