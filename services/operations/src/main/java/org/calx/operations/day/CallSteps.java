package org.calx.operations.day;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.operations.calendar.TradingSession;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * Looks at all accounts' margin at a market's times of the day. The venue does not tell a look that finds nothing, so the last one is remembered
 * here; after a restart it is taken once more, which calls nobody twice.
 */
final class CallSteps {
    private final VenueMirror venue;
    private final Map<String, Instant> looked = new HashMap<>();

    CallSteps(VenueMirror venue) {
        this.venue = venue;
    }

    /** The latest look that is due since the session opened, unless it was taken. */
    List<DayStep> call(MarketView market, VenueCalendar calendar, TradingSession session, Instant now) {
        String code = market.spec.code();
        ZonedDateTime local = now.atZone(calendar.markets().get(code).zone());
        return calendar.marginCalls().getOrDefault(code, List.of()).stream()
                .map(time -> local.minusDays(time.isAfter(local.toLocalTime()) ? 1 : 0)
                        .with(time)
                        .toInstant())
                .max(Comparator.naturalOrder())
                .filter(due -> venue.venue().marginCallTimeNs() != 0
                        && !due.isBefore(session.opens())
                        && !due.equals(looked.get(code)))
                .map(due -> new DayStep(
                        DayStep.Kind.MARGIN_CALL,
                        market.spec,
                        market.businessDay(),
                        "",
                        due,
                        client -> client.callMargin(0).thenApply(outcome -> {
                            if (outcome.accepted()) {
                                looked.put(code, due);
                            }
                            return outcome;
                        })))
                .stream()
                .toList();
    }
}
