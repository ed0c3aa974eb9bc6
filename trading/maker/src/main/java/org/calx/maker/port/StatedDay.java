package org.calx.maker.port;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.model.MakerDuty;
import org.calx.model.Side;
import org.calx.view.duty.DutyCount;
import org.calx.view.duty.DutyRules;
import org.calx.view.duty.SeriesCount;

/** A business date of a duty that the maker's file states, counted by the maker from what its port knows of its orders. */
final class StatedDay extends DutyCount<StatedDay.Series> {
    final int businessDay;

    private final String product;
    private final Port port;
    private final Set<Integer> futureIds = new HashSet<>();

    /** One without series. */
    StatedDay(MakerDuty terms, String product, int businessDay, Port port) {
        super(terms, new ArrayList<>());
        this.product = product;
        this.businessDay = businessDay;
        this.port = port;
    }

    /** Adds the months that are owed and that it has not seen yet; their strikes stay for the date. @param months the nearest first */
    void choose(List<Month> months, long nowNs) {
        months.stream()
                .filter(month -> month.expiry().product().equals(product))
                .limit(terms.months())
                .filter(month -> DutyRules.isOwed(terms, month.expiry().lastDay(), businessDay))
                .forEach(month -> add(month, nowNs));
    }

    private void add(Month month, long nowNs) {
        if (futureIds.add(month.instrumentId())) {
            List<Long> strikes =
                    DutyRules.strikes(terms, month.options().stream().map(Option::strikeMicros), month.markMicros());
            month.options().stream()
                    .filter(option -> strikes.contains(option.strikeMicros()))
                    .forEach(option -> series().add(new Series(option.instrumentId(), month.instrumentId(), nowNs)));
        }
    }

    /** Counts what was until now, and takes in what is. @param pictured ids of the months that have not expired */
    void look(long nowNs, Set<Integer> pictured) {
        series().forEach(each -> each.look(nowNs, pictured.contains(each.futureId)));
    }

    /** An option that is owed. One clock serves for the time and for the requests. */
    final class Series extends SeriesCount {
        private final int futureId;
        private long heldLots;

        private Series(int instrumentId, int futureId, long nowNs) {
            super(StatedDay.this.terms, instrumentId, nowNs);
            this.futureId = futureId;
            heldLots = port.instrument(instrumentId).holding().lots();
        }

        /** While the port does not know its orders, they count as missing. */
        private void look(long nowNs, boolean isLive) {
            ListedInstrument option = port.instrument(instrumentId());
            boolean hasTraded = option.holding().lots() != heldLots;
            heldLots = option.holding().lots();
            count(nowNs, nowNs);
            if (hasTraded) {
                fill(nowNs);
            }
            Quote bid = port.quoted(instrumentId(), Side.BUY);
            Quote ask = port.quoted(instrumentId(), Side.SELL);
            boolean isNarrow = ask.priceTicks() - bid.priceTicks() <= terms.spreadTicks() * option.baseTicks()
                    || DutyRules.isNarrow(terms, bid.priceTicks(), ask.priceTicks());
            boolean isThere = port.isReady() && Math.min(bid.lots(), ask.lots()) >= terms.minimumLots() && isNarrow;
            set(isLive && option.isOpen() && port.instrument(futureId).isOpen(), isThere, hasTraded, nowNs);
        }

        /** Somebody asks for prices. */
        void request(long nowNs) {
            ask(nowNs);
        }
    }
}
