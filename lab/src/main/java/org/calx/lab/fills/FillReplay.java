package org.calx.lab.fills;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.calx.core.book.Orders;
import org.calx.maker.Flow;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.ReadAhead;
import org.calx.maker.RecordingReader;
import org.calx.maker.Rule;
import org.calx.maker.Strategy;
import org.calx.maker.internal.hardware.QuotePipeline;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.Side;

/** Trades a recording again. The strategy sees the recorded market with the quotes, positions, equity and freezes that the replay has given it. */
public final class FillReplay implements RecordingReader.Listener {
    private static final int MOST_ORDERS = 1 << 18;

    private final Orders pool = new Orders(MOST_ORDERS, ReplayBook.ACCOUNTS);
    private final RecordedOrders others = new RecordedOrders(pool);
    private final Int2ObjectHashMap<ReplayBook> books = new Int2ObjectHashMap<>();
    private final Map<Integer, Month> lastSeen = new TreeMap<>();

    /** What live hedges took stays in the book until those of the replay have had their turn. */
    private final List<Flow> taken = new ArrayList<>();

    private final Map<String, String> changes;
    private final OrdersUnderWay orders;
    private final ReplayProtection protection;
    private Strategy strategy;
    private long nowNs;
    private long flowRows;

    private FillReplay(Map<String, String> changes, long slowerNs) {
        this.changes = new TreeMap<>(changes);
        protection = new ReplayProtection(this.changes, this::pullQuotes);
        orders = new OrdersUnderWay(this::book, slowerNs);
    }

    /**
     * Live against replayed fills.
     *
     * @param changes parameters that hold in place of the recorded ones
     * @param slowerNs added to each recorded latency, 0 or above
     * @throws IllegalArgumentException if a parameter is wrong, or the file is no recording with flow
     */
    public static FillReport of(Path recording, Map<String, String> changes, long slowerNs) throws IOException {
        FillReplay replay = new FillReplay(changes, slowerNs);
        ReadAhead.read(recording, replay);
        long[] latenciesNs = replay.orders.latenciesNs();
        if (latenciesNs.length == 0) {
            throw new IllegalArgumentException(
                    "no command was recorded with its answer; that needs record-flow = true on a direct connection");
        }
        List<FillReport.Row> rows = new ArrayList<>();
        for (Month month : replay.lastSeen.values()) {
            String name = month.expiry().name();
            rows.add(month.options().stream()
                    .map(option -> replay.row(name, month, option.instrumentId(), option.markMicros()))
                    .reduce(FillReport.Row.empty(name + " options"), FillReport.Row::plus));
            rows.add(replay.row(name + " future", month, month.instrumentId(), month.markMicros()));
        }
        return new FillReport(
                rows,
                replay.flowRows,
                replay.orders.count(),
                latenciesNs.length,
                latenciesNs[latenciesNs.length / 2],
                latenciesNs[latenciesNs.length - 1]);
    }

    private FillReport.Row row(String name, Month month, int instrumentId, long markMicros) {
        FillTally live = book(instrumentId).live;
        FillTally replayed = book(instrumentId).replayed;
        return new FillReport.Row(
                name,
                live.tradedLots(),
                replayed.tradedLots(),
                live.sameLots(replayed),
                live.gainMicros(month, markMicros),
                replayed.gainMicros(month, markMicros));
    }

    private ReplayBook book(int instrumentId) {
        ReplayBook book = books.get(instrumentId);
        if (book == null) {
            book = new ReplayBook(pool, others, instrumentId, protection);
            books.put(instrumentId, book);
        }
        return book;
    }

    @Override
    public void begin(MakerSettings settings, List<Rule> rules) {
        strategy = new Strategy(Parameters.change(settings, changes), rules);
    }

    @Override
    public void protection(QuoteGroupLimits limits) {
        protection.begin(limits, strategy);
    }

    private void pullQuotes() {
        books.values().forEach(ReplayBook::pullQuotes);
    }

    @Override
    public void fixedPoint() {
        strategy.quoteWith(QuotePipeline.twin());
    }

    @Override
    public void change(MakerSettings settings) {
        strategy.change(Parameters.change(settings, changes));
    }

    @Override
    public void flow(Flow flow) {
        nowNs = Math.max(nowNs, flow.timeNs());
        flowRows++;
        strategy.observe(flow);
        switch (flow.kind()) {
            case SENT -> orders.sent(flow);
            case REFUSED -> orders.refused(flow);
            case ARRIVED -> orders.arrived(flow);
            case TAKEN -> taken.add(flow);
            case TRADED -> {
                // Its HIT follows.
            }
            default -> {
                orders.deliver(nowNs - 1);
                settleTaken();
                book(flow.instrumentId()).apply(flow);
            }
        }
    }

    private void settleTaken() {
        if (!taken.isEmpty()) {
            taken.stream().filter(flow -> !isBusy(flow.instrumentId())).forEach(flow -> book(flow.instrumentId())
                    .apply(flow));
            taken.removeIf(flow -> !isBusy(flow.instrumentId()));
        }
    }

    private boolean isBusy(int instrumentId) {
        return book(instrumentId).coming > 0;
    }

    @Override
    public void tick(int futureId, long bidTicks, long askTicks) {
        strategy.tick(futureId, bidTicks, askTicks);
        orders.send(strategy.quotes().decisions(), nowNs);
    }

    @Override
    public void picture(Picture recorded) {
        nowNs = Math.max(nowNs, recorded.timeNs());
        orders.deliver(nowNs);
        List<Month> months = new ArrayList<>();
        for (Month month : recorded.months()) {
            int id = month.instrumentId();
            lastSeen.put(id, month);
            months.add(month.with(
                    holding(id, month.holding()),
                    month.isBusy() || isBusy(id),
                    month.options().stream().map(this::replayed).toList()));
        }
        long equityMicros = recorded.equityMicros();
        for (Month month : lastSeen.values()) {
            equityMicros += extraMicros(month, month.instrumentId(), month.markMicros());
            for (Option option : month.options()) {
                equityMicros += extraMicros(month, option.instrumentId(), option.markMicros());
            }
        }
        Picture picture = new Picture(
                recorded.timeNs(),
                recorded.ageNs(),
                recorded.businessDay(),
                equityMicros,
                recorded.feesMicros(),
                recorded.depositedMicros(),
                recorded.keepAnchors(months),
                recorded.vitals(),
                protection.at(nowNs, recorded.protection()));
        orders.send(strategy.decide(picture), nowNs);
    }

    private long extraMicros(Month month, int instrumentId, long markMicros) {
        ReplayBook book = book(instrumentId);
        return book.replayed.gainMicros(month, markMicros) - book.live.gainMicros(month, markMicros);
    }

    private Holding holding(int instrumentId, Holding recorded) {
        ReplayBook book = book(instrumentId);
        return book.replayed.instead(book.live, recorded);
    }

    private Option replayed(Option option) {
        int id = option.instrumentId();
        ReplayBook book = book(id);
        boolean isBusy = book.coming > 0;
        return new Option(
                id,
                option.isCall(),
                option.strikeMicros(),
                option.markMicros(),
                option.bidTicks(),
                option.askTicks(),
                book.replayed.instead(book.live, option.holding()),
                book.quoted(Side.BUY, isBusy || option.bid().isBusy()),
                book.quoted(Side.SELL, isBusy || option.ask().isBusy()),
                option.owed(),
                option.exercise());
    }
}
