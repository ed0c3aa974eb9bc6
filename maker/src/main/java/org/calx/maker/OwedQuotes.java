package org.calx.maker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.maker.Picture.Owed;
import org.calx.model.MakerDuty;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutyDay;
import org.calx.view.duty.DutySeries;

/**
 * What an account owes in options at the moment: quotes as narrow as its duty asks for, unless the share of the business date would still be reached
 * at the next look, with a little to spare; and whenever somebody asks for prices, until the answer has stood as long as it must.
 */
final class OwedQuotes implements EventReader {
    /** How much more than the share of the time is quoted, so that the end of the day finds it reached. */
    private static final int SPARE_BPS = 200;

    /** @param owedNs at the last look @param stepNs the most that has been added from one look to the next */
    private record Progress(long owedNs, long stepNs) {}

    private final VenueMirror mirror;
    private final int accountId;
    private final OrderPort orders;
    private final Map<DutyDay, Progress> progress = new HashMap<>();

    /** Options of the duties in which somebody has asked, and that no look has been free to quote since. */
    private final Set<Integer> asked = new HashSet<>();

    OwedQuotes(VenueMirror mirror, int accountId, OrderPort orders) {
        this.mirror = mirror;
        this.accountId = accountId;
        this.orders = orders;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.QuoteRequested request && isDutiful(request.instrumentId())) {
            asked.add(request.instrumentId());
        }
    }

    private boolean isDutiful(int instrumentId) {
        return mirror.duties().of(accountId).stream()
                .filter(day -> day.terms.options())
                .flatMap(day -> day.series().stream())
                .anyMatch(series -> series.instrument.spec.instrumentId() == instrumentId);
    }

    /** Whether a look would now answer a request. */
    boolean isAsked() {
        return !asked.isEmpty() && asked.stream().anyMatch(this::isFree);
    }

    private boolean isFree(int instrumentId) {
        return !orders.isBusy(instrumentId, Side.BUY) && !orders.isBusy(instrumentId, Side.SELL);
    }

    /** For a look. By instrument; what is not there is not owed. */
    Map<Integer, Owed> take() {
        asked.removeIf(this::isFree);
        List<DutyDay> days = mirror.duties().of(accountId);
        progress.keySet().retainAll(days);
        Map<Integer, Owed> owed = new HashMap<>();
        for (DutyDay day : days) {
            if (day.terms.options()) {
                boolean isBehind = isBehind(day);
                Owed quote = new Owed(day.terms.minimumLots(), day.terms.spreadTicks(), day.terms.spreadBps());
                for (DutySeries series : day.series()) {
                    if (isBehind || series.isAsked() || isRequested(series.instrument)) {
                        owed.put(series.instrument.spec.instrumentId(), quote);
                    }
                }
            }
        }
        return owed;
    }

    private boolean isBehind(DutyDay day) {
        long owedNs = day.owedNs();
        Progress before = progress.getOrDefault(day, new Progress(owedNs, 0));
        long stepNs = Math.max(before.stepNs(), owedNs - before.owedNs());
        progress.put(day, new Progress(owedNs, stepNs));
        int wanted = Math.min(MakerDuty.WHOLE_BPS, day.terms.timeShareBps() + SPARE_BPS);
        return (double) day.quotedNs() * MakerDuty.WHOLE_BPS <= (double) (owedNs + stepNs) * wanted;
    }

    private boolean isRequested(InstrumentView instrument) {
        return mirror.quoteRequests().all().stream()
                .anyMatch(request -> request.instrument() == instrument
                        && request.accountId() != accountId
                        && request.untilNs() > mirror.logNowNs());
    }
}
