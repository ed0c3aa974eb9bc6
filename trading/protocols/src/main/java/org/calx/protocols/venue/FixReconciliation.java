package org.calx.protocols.venue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueState;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.internal.fix.Names;
import org.calx.connect.internal.fix.OrderReport;
import org.calx.connect.internal.fix.Positions;
import org.calx.connect.internal.fix.Query;
import org.calx.model.Side;

/** One reconciliation with a FIX venue: a status request for each order, then the open orders, positions and collateral. */
final class FixReconciliation {
    private static final int WINDOW = 16;

    /** Allows for rounded times, and for an answer that is read after the clock was. */
    private static final Duration CLOCK_MARGIN = Duration.ofSeconds(1);

    final long requestId;
    long heardNs;
    private final String name;
    private final FixVenue venue;
    private final long connectedNs;
    private final Deque<ChildOrder> unasked;
    private final Map<Long, ChildOrder> asked = new HashMap<>();
    private final Map<Long, ChildReport> reports = new TreeMap<>();
    /** The children that the venue may have forgotten. Unless it lists them as open, an operator must resolve them. */
    private final Set<Long> forgotten = new TreeSet<>();

    private final Query open;
    /** Null unless the venue is asked for them. */
    private final Query positions;

    private final Query funds;

    FixReconciliation(long requestId, List<ChildOrder> orders, FixVenue venue, long nowNs) {
        this.requestId = requestId;
        this.venue = venue;
        heardNs = nowNs;
        name = "r" + nowNs;
        connectedNs = venue.connectedNs;
        unasked = new ArrayDeque<>(orders);
        askNext();
        open = venue.adapter.askOrders();
        String currency = venue.settings.currency();
        positions = currency.isEmpty() ? null : venue.adapter.askPositions();
        funds = currency.isEmpty() ? null : venue.adapter.askFunds(currency);
    }

    private void askNext() {
        while (asked.size() < WINDOW && !unasked.isEmpty()) {
            ChildOrder order = unasked.remove();
            if (venue.log.isComplete(order.id())) {
                reports.put(
                        order.id(),
                        new ChildReport(order.id(), ChildReport.Status.DONE, venue.log.lots(order.id()), ""));
            } else {
                asked.put(order.id(), order);
                venue.adapter
                        .orders()
                        .askStatus(venue.currentName(order), new Names(order.symbol()), order.side() == Side.BUY, name);
            }
        }
    }

    /** Takes a status report. @param report null if it describes no order of the broker @throws MisfitException if an order stays unknown */
    void onStatus(OrderReport message, ChildReport report, long nowNs) {
        heardNs = nowNs;
        if (report != null) {
            reports.put(report.childId(), report);
        }
        if (message.isListed()) {
            return;
        }
        boolean isCurrent = message.requestId().isEmpty() || message.requestId().equals(name);
        ChildOrder order = isCurrent ? asked.remove(venue.names.idOf(message.clientId())) : null;
        if (order != null && report == null) {
            String subject = "order " + venue.names.of(order.id());
            Optional<Duration> known = message.knownPeriod();
            boolean isNotFound = message.cause() == OrderReport.Cause.UNKNOWN_ORDER || known.isPresent();
            if (!isNotFound || venue.log.lots(order.id()) > 0) {
                throw new MisfitException("the venue gives no status of " + subject + ": " + message.text());
            }
            if (nowNs - Math.max(order.sentNs(), connectedNs) < OrderNames.IN_FLIGHT_NS) {
                throw new MisfitException(subject + " may still arrive");
            }
            if (known.isPresent() && known.get().minus(CLOCK_MARGIN).toNanos() <= nowNs - order.sentNs()) {
                forgotten.add(order.id());
                venue.notices.add("forgotten", "the venue may have forgotten " + subject);
            }
        }
        askNext();
    }

    /** The answer, or null while a part is missing. @param waits whether to wait for the queries, which some venues never answer */
    VenueState result(boolean waits, long nowNs) {
        if (!asked.isEmpty()
                || !reports.keySet().containsAll(forgotten)
                || waits
                        && Stream.of(open, positions, funds)
                                .anyMatch(query -> query != null && !query.hasEnded(nowNs))) {
            return null;
        }
        boolean hasPositions = positions != null
                && positions.hasEnded(nowNs)
                && positions.rejection().isEmpty();
        return new VenueState(
                List.copyOf(reports.values()),
                reports.keySet().stream()
                        .flatMap(id -> venue.log.fills(id).stream())
                        .toList(),
                hasPositions ? account() : null);
    }

    /** Null if the venue gives no funds, or figures that are not exact. */
    private VenueState.Account account() {
        try {
            Positions held = new Positions(List.of());
            Map<String, Long> lots = new TreeMap<>();
            for (Fields report : positions.rows()) {
                held.add(report, Names::symbol)
                        .forEach(names -> lots.put(
                                names.symbol(),
                                held.lots(new Names(names.symbol())).orElseThrow()));
            }
            return funds.funds()
                    .map(money -> new VenueState.Account(lots, money.equityMicros(), money.availableMicros()))
                    .orElse(null);
        } catch (MisfitException e) {
            venue.notices.add("account", "the account cannot be read: " + e.getMessage());
            return null;
        }
    }
}
