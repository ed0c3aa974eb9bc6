package org.calx.maker;

import java.util.Map;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.maker.Picture.Owed;
import org.calx.view.VenueMirror;

/** What an account owes at this exchange, whose event stream tells of duties and requests. */
final class ToldDuties implements EventReader {
    private final VenueMirror mirror;
    private final int accountId;
    private final OwedQuotes owed;

    ToldDuties(VenueMirror mirror, int accountId, OrderPort orders) {
        this.mirror = mirror;
        this.accountId = accountId;
        owed = new OwedQuotes(orders, 0);
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.QuoteRequested request) {
            owed.ask(mirror.duties().of(accountId), request.instrumentId());
        }
    }

    /** Whether a look would now answer a request. */
    boolean isAsked() {
        return owed.isAsked();
    }

    /** For a look. By instrument; what is not there is not owed. */
    Map<Integer, Owed> take() {
        return owed.take(mirror.duties().of(accountId), this::isRequested);
    }

    private boolean isRequested(int instrumentId) {
        return mirror.quoteRequests().all().stream()
                .anyMatch(request -> request.instrument().spec.instrumentId() == instrumentId
                        && request.accountId() != accountId
                        && request.untilNs() > mirror.logNowNs());
    }
}
