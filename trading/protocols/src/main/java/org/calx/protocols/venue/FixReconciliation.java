package org.calx.protocols.venue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueState;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;

/** One reconciliation with a FIX venue: a status request for each order, then the open orders, positions and collateral. */
final class FixReconciliation {
    private static final int WINDOW = 16;

    final long requestId;
    long heardNs;

    private final String name;
    private final FixSession session;
    private final FixVenue.Settings settings;
    private final OrderNames names;
    private final FillLog log;
    private final long connectedNs;
    private final Deque<ChildOrder> unasked;
    private final Map<Long, ChildOrder> asked = new HashMap<>();
    /** The types of the optional requests that have no full answer yet. */
    private final Set<String> awaited = new HashSet<>();

    private final Map<Long, ChildReport> reports = new TreeMap<>();
    private final Map<String, Long> positions = new TreeMap<>();
    private Fields collateral;
    private boolean hasPositions = true;
    private long positionReports;
    private long openReports;

    FixReconciliation(long requestId, List<ChildOrder> orders, FixVenue venue, long nowNs) {
        this.requestId = requestId;
        heardNs = nowNs;
        name = "r" + nowNs;
        session = venue.session;
        settings = venue.settings;
        names = venue.names;
        log = venue.log;
        connectedNs = venue.connectedNs;
        unasked = new ArrayDeque<>(orders);
        askNext();
        ask("AF", Outgoing.massStatus(settings.account()).set(Tag.MASS_STATUS_REQ_ID, name));
        if (!settings.currency().isEmpty()) {
            ask("AN", Outgoing.positions(settings.account()).set(Tag.POS_REQ_ID, name));
            ask(
                    "BB",
                    new Outgoing("BB")
                            .set(Tag.COLL_INQUIRY_ID, name)
                            .setIfAny(Tag.ACCOUNT, settings.account())
                            .set(Tag.CURRENCY, settings.currency()));
        }
    }

    private void ask(String type, Outgoing request) {
        awaited.add(type);
        session.send(request);
    }

    private void askNext() {
        while (asked.size() < WINDOW && !unasked.isEmpty()) {
            ChildOrder order = unasked.remove();
            if (log.isComplete(order.id())) {
                reports.put(order.id(), new ChildReport(order.id(), ChildReport.Status.DONE, log.lots(order.id()), ""));
            } else {
                asked.put(order.id(), order);
                session.send(FixVenue.about(order, "H", settings)
                        .set(Tag.CL_ORD_ID, names.of(order.id()))
                        .set(Tag.ORD_STATUS_REQ_ID, name));
            }
        }
    }

    /** Takes a status report. @param report null if it describes no order of the broker @throws MisfitException if an order stays unknown */
    void onStatus(Fields message, ChildReport report, long nowNs) {
        heardNs = nowNs;
        if (report != null) {
            reports.put(report.childId(), report);
        }
        if (message.has(Tag.MASS_STATUS_REQ_ID)) {
            boolean isLast = message.is(Tag.LAST_RPT_REQUESTED, "Y")
                    || ++openReports >= message.whole(Tag.TOT_NUM_REPORTS, Long.MAX_VALUE);
            if (message.is(Tag.MASS_STATUS_REQ_ID, name) && isLast) {
                awaited.remove("AF");
            }
            return;
        }
        boolean isCurrent = !message.has(Tag.ORD_STATUS_REQ_ID) || message.is(Tag.ORD_STATUS_REQ_ID, name);
        ChildOrder order = isCurrent ? asked.remove(names.idOf(message.text(Tag.CL_ORD_ID))) : null;
        if (order != null && report == null) {
            String subject = "order " + names.of(order.id());
            if (!message.is(Tag.ORD_REJ_REASON, "5") || log.lots(order.id()) > 0) {
                throw new MisfitException("the venue gives no status of " + subject + ": " + message.text(Tag.TEXT));
            }
            if (nowNs - Math.max(order.sentNs(), connectedNs) < OrderNames.IN_FLIGHT_NS) {
                throw new MisfitException(subject + " may still arrive");
            }
        }
        askNext();
    }

    /** Takes the answers to the optional requests, and their rejections. */
    void onMessage(Fields message) {
        switch (message.text(Tag.MSG_TYPE)) {
            case "AO", "AP" -> {
                if (message.is(Tag.POS_REQ_ID, name)) {
                    onPosition(message);
                }
            }
            case "BA", "BG" -> {
                if (message.is(Tag.COLL_INQUIRY_ID, name)) {
                    collateral = message.has(Tag.TOTAL_NET_VALUE) && message.has(Tag.MARGIN_EXCESS) ? message : null;
                    awaited.remove("BB");
                }
            }
            case "3", "j" -> {
                hasPositions &= !message.is(Tag.REF_MSG_TYPE, "AN");
                awaited.remove(message.text(Tag.REF_MSG_TYPE));
            }
            default -> {
                // Not an answer.
            }
        }
    }

    private void onPosition(Fields message) {
        hasPositions &= Set.of("", "0", "2").contains(message.text(Tag.POS_REQ_RESULT));
        if (message.is(Tag.MSG_TYPE, "AP")) {
            positionReports++;
            Optional<Fields> total = message.group(Tag.NO_POSITIONS).stream()
                    .filter(entry -> entry.is(Tag.POS_TYPE, "FIN"))
                    .findFirst();
            hasPositions &= total.isPresent();
            total.ifPresent(entry -> positions.merge(
                    message.text(Tag.SYMBOL), entry.whole(Tag.LONG_QTY, 0) - entry.whole(Tag.SHORT_QTY, 0), Long::sum));
        }
        if (!hasPositions
                || message.is(Tag.POS_REQ_RESULT, "2")
                || positionReports >= message.whole(Tag.TOTAL_NUM_POS_REPORTS, Long.MAX_VALUE)) {
            awaited.remove("AN");
        }
    }

    /** The answer, or null while a part is missing. @param isPatient whether to wait for optional answers, which some venues never give */
    VenueState result(boolean isPatient) {
        if (!asked.isEmpty() || isPatient && !awaited.isEmpty()) {
            return null;
        }
        VenueState.Account account = collateral == null || !hasPositions || awaited.contains("AN")
                ? null
                : new VenueState.Account(
                        positions, collateral.micros(Tag.TOTAL_NET_VALUE), collateral.micros(Tag.MARGIN_EXCESS));
        return new VenueState(
                List.copyOf(reports.values()),
                reports.keySet().stream().flatMap(id -> log.fills(id).stream()).toList(),
                account);
    }
}
