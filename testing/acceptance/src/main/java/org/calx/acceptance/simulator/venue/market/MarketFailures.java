package org.calx.acceptance.simulator.venue.market;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.KnownFailure;

/** The faults in trading and finance that stories find and that are not fixed yet. */
final class MarketFailures {
    static final List<KnownFailure> ALL = List.of(
            KnownFailure.of(
                    "A broker charges no stress margin, so one client can use up the funds that another needs to close.",
                    BrokerClients.CHECK,
                    BrokerClients.NO_FUNDS),
            KnownFailure.of(
                    "A broker estimates margin by the lot, and so holds back a closing order that the venue would take.",
                    BrokerClients.CHECK,
                    BrokerClients.OWN_ESTIMATE),
            KnownFailure.of(
                    "A broker sends no closing order to a thin book whose price is away from the mark.",
                    BrokerClients.CHECK,
                    BrokerClients.LOCKED));

    private MarketFailures() {}
}
