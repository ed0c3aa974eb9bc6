package org.calx.lab.demo;

import java.util.Comparator;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.Side;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/**
 * A simulated participant that tests the maker's order-flow model. It shows large orders on one side of some options and
 * their futures, trades the options on the other side, and cancels. Then it does the opposite.
 */
final class Spoofer implements AutoCloseable {
    private static final long PHASE_NS = 1_500_000_000;
    private static final int OPTIONS = 6;
    private static final long SHOWN_LOTS = 50;
    private static final long TRADED_LOTS = 2;

    private final VenueMirror venue = new VenueMirror(Detail.ORDERS);
    private final ExchangeClient client;
    private final OrderDesk desk;
    private final Spoofing spoofing;
    private List<InstrumentView> options = List.of();
    private Side shown = Side.BUY;
    private long nextNs;
    private long tradedLots;
    private long filledLots;

    Spoofer(Connector connector, Spoofing spoofing) {
        this.spoofing = spoofing;
        int accountId = DemoRoster.VISITOR.accountId();
        client = connector.connect(DemoRoster.VISITOR.senderId(), null);
        client.addReader(venue);
        client.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.Trade trade && trade.aggressorAccountId() == accountId) {
                tradedLots += trade.quantityLots();
            }
            if (event instanceof ExchangeEvent.Trade trade && trade.restingAccountId() == accountId) {
                filledLots += trade.quantityLots();
            }
        });
        desk = new OrderDesk(client, accountId, venue, new DemoStatistics());
    }

    void doWork(long nowNs) {
        while (client.poll() > 0) {
            Thread.onSpinWait();
        }
        if (nowNs < nextNs) {
            return;
        }
        nextNs = nowNs + PHASE_NS;
        if (options.isEmpty()) {
            show();
        } else {
            options.forEach(option -> desk.takeAtMarket(option, shown.opposite(), TRADED_LOTS, desk.terms()));
            client.massCancel(DemoRoster.VISITOR.accountId(), 0);
            options = List.of();
            shown = shown.opposite();
        }
    }

    /** Picks the options nearest the money. */
    private void show() {
        options = venue.listings().live().stream()
                .filter(each -> each.isOpen() && each.spec.isOption() && each.book.best(shown) != null)
                .sorted(Comparator.comparingLong(each -> Math.abs(
                        each.spec.option().strikeMicros() - each.underlying().markMicros())))
                .limit(OPTIONS)
                .toList();
        if (spoofing != Spoofing.NOWHERE) {
            options.forEach(this::show);
            options.stream().map(InstrumentView::underlying).distinct().forEach(this::show);
        }
        if (spoofing == Spoofing.FLASHED) {
            client.massCancel(DemoRoster.VISITOR.accountId(), 0);
        }
    }

    /** Rests an order, and sends another that cannot fill. */
    private void show(InstrumentView instrument) {
        if (instrument.book.best(shown) != null) {
            long ticks = instrument.book.best(shown).getKey() - (spoofing == Spoofing.BEHIND_BEST ? shown.sign() : 0);
            desk.quote(instrument, shown, ticks, SHOWN_LOTS);
            desk.take(instrument, shown, ticks, SHOWN_LOTS);
        }
    }

    FlowTrial.Spoofed result() {
        long equityMicros = venue.accounts().get(DemoRoster.VISITOR.accountId()).equityMicros(Currency.USD);
        return new FlowTrial.Spoofed(
                (double) (equityMicros - DemoRoster.VISITOR.usdMicros()) / Currency.MICROS, tradedLots, filledLots);
    }

    @Override
    public void close() {
        client.close();
    }
}
