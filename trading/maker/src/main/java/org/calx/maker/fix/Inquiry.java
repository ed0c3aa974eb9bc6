package org.calx.maker.fix;

import java.util.Set;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;

/** What a venue is asked after each logon and gap fill, one question after the other: instruments, positions, orders, and each order that it has not told of. */
final class Inquiry {
    private static final long PATIENCE_NS = 10_000_000_000L;
    private static final long LIST_EVERY_NS = 60_000_000_000L;
    /** FIX requires neither a count nor an end of reports, and no report at all where there are no orders: silence ends them then. */
    static final long QUIET_NS = 2_000_000_000L;

    private static final long UNKNOWN = Long.MAX_VALUE;
    /** The same in SecurityRequestResult and PosReqResult. */
    private static final String NONE_FOUND = "2";

    private static final Set<String> GOOD_RESULTS = Set.of("", "0", NONE_FOUND);
    private static final String FIRST_ID = "calx";

    private enum Step {
        LOGON("the logon"),
        LISTINGS("SecurityListRequest (x)"),
        POSITIONS("RequestForPositions (AN)"),
        ORDERS("OrderMassStatusRequest (AF)"),
        DOUBTS("OrderStatusRequest (H)"),
        DONE("");

        private final String request;

        Step(String request) {
            this.request = request;
        }
    }

    private final FixDoor door;
    private final long life;
    private final FixSession session;
    private final Market market;
    private final OwnOrders orders;
    private final Listener listener;
    private final Notices notices;
    private final boolean isLegacy;
    final Subscriptions subscriptions;

    private Step step = Step.LOGON;
    /** When the step began or last had an answer. */
    private long stepNs;

    private long stepNumber;
    private String stepId = "";
    private long toldReports;
    private long expectedReports;
    private boolean isAcknowledged;
    private long lastId;
    private long nowNs;
    private long listedNs;

    /** Called on the polling thread. */
    interface Listener {
        /** The venue cannot be worked with. */
        void onRefused(String why);

        /** A whole SecurityList has come. */
        void onListed();
    }

    /** @param life which start of the maker this is */
    Inquiry(FixDoor door, long life, FixSession session, Market market, OwnOrders orders, Listener listener, Tap tap) {
        this.door = door;
        this.life = life;
        this.session = session;
        this.market = market;
        this.orders = orders;
        this.listener = listener;
        notices = market.notices;
        isLegacy = tap.isLegacy();
        subscriptions = new Subscriptions(door.version(), session, this::nextId, isLegacy);
    }

    /** Whether everything is known. */
    boolean isDone() {
        return step == Step.DONE;
    }

    /** An id that no other request has. */
    String nextId() {
        return id(life, ++lastId);
    }

    /** @param number of a request in that life */
    static String id(long life, long number) {
        return FIRST_ID + Long.toString(life, Character.MAX_RADIX) + "x" + Long.toString(number, Character.MAX_RADIX);
    }

    /** Sets the time, before the poll that may bring answers. */
    void setTime(long newNowNs) {
        nowNs = newNowNs;
    }

    /** Asks everything anew. */
    void begin() {
        market.clearBooks();
        subscriptions.clear();
        orders.beginSnapshot();
        market.all().forEach(subscriptions::add);
        enter(Step.LISTINGS);
    }

    /** Nothing is known for certain any more. */
    void stop() {
        step = Step.LOGON;
    }

    /** Goes on if there is something to do, while somebody is logged on. */
    void work() {
        boolean isQuiet = expectedReports == UNKNOWN && nowNs - stepNs >= QUIET_NS && !isLegacy;
        if (step == Step.DOUBTS && !orders.hasDoubts()) {
            step = Step.DONE;
        } else if (step == Step.DONE && nowNs - listedNs >= LIST_EVERY_NS) {
            list();
            subscriptions.retry(market.all());
        } else if (step == Step.POSITIONS && isQuiet && isAcknowledged) {
            enter(Step.ORDERS);
        } else if (step == Step.ORDERS && isQuiet) {
            enter(Step.DOUBTS);
        } else if (step != Step.DONE && nowNs - stepNs >= PATIENCE_NS) {
            listener.onRefused(step.request + " has no answer");
        }
    }

    private void enter(Step next) {
        step = next;
        stepNs = nowNs;
        toldReports = 0;
        expectedReports = UNKNOWN;
        isAcknowledged = false;
        switch (next) {
            case LISTINGS -> list();
            case POSITIONS -> {
                if (door.asksForPositions()) {
                    send(Outgoing.positions(door.key().account()), Tag.POS_REQ_ID);
                } else {
                    enter(Step.ORDERS);
                }
            }
            case ORDERS -> send(Outgoing.massStatus(door.key().account()), Tag.MASS_STATUS_REQ_ID);
            case DOUBTS -> orders.endSnapshot();
            default -> {
                // Nothing is asked.
            }
        }
    }

    private void send(Outgoing request, Tag idTag) {
        stepId = nextId();
        stepNumber = session.send(request.set(idTag, stepId));
    }

    private void list() {
        listedNs = nowNs;
        toldReports = 0;
        send(Outgoing.securityList(), Tag.SECURITY_REQ_ID);
    }

    /** A resend after a logon may bring the answers to earlier requests. */
    private boolean answers(Step asked, Fields message, Tag idTag) {
        boolean isAnswer = step == asked && (isLegacy || !message.has(idTag) || message.is(idTag, stepId));
        stepNs = isAnswer ? nowNs : stepNs;
        return isAnswer;
    }

    void tellListings(Fields message) {
        message.group(Tag.NO_RELATED_SYM).forEach(this::add);
        boolean isFirst = answers(Step.LISTINGS, message, Tag.SECURITY_REQ_ID);
        if (!isFirst && step != Step.DONE) {
            return;
        }
        if (!isLegacy && !GOOD_RESULTS.contains(message.text(Tag.SECURITY_REQUEST_RESULT))) {
            onRejected(message);
            return;
        }
        toldReports += message.group(Tag.NO_RELATED_SYM).size();
        boolean isLast = message.has(Tag.LAST_FRAGMENT)
                ? message.is(Tag.LAST_FRAGMENT, "Y")
                : toldReports >= message.whole(Tag.TOT_NO_RELATED_SYM, 0);
        if (isLast && isFirst && !market.misfit().isEmpty()) {
            listener.onRefused("nothing that it lists can be traded: " + market.misfit());
        } else if (isLast) {
            listener.onListed();
            if (isFirst) {
                enter(Step.POSITIONS);
            }
        }
    }

    void add(Fields row) {
        Listed added = market.list(row);
        if (added != null) {
            subscriptions.add(added);
        }
    }

    /** Takes in a PositionReport or the RequestForPositionsAck before them. */
    void tellPositions(Fields message) {
        if (!answers(Step.POSITIONS, message, Tag.POS_REQ_ID)) {
            return;
        }
        if (!GOOD_RESULTS.contains(message.text(Tag.POS_REQ_RESULT))
                || message.is(Tag.POS_REQ_STATUS, "2") && !message.is(Tag.POS_REQ_RESULT, NONE_FOUND)) {
            onRejected(message);
            return;
        }
        if (!isAcknowledged) {
            isAcknowledged = true;
            market.clearPositions();
        }
        boolean isReport = message.is(Tag.MSG_TYPE, "AP");
        if (isReport) {
            toldReports++;
            market.setPosition(message);
        }
        expectedReports = message.whole(Tag.TOTAL_NUM_POS_REPORTS, isLegacy && isReport ? 1 : expectedReports);
        if (isLast(message) || message.is(Tag.POS_REQ_RESULT, NONE_FOUND)) {
            enter(Step.ORDERS);
        }
    }

    private boolean isLast(Fields report) {
        return report.is(Tag.LAST_RPT_REQUESTED, "Y") || toldReports >= expectedReports;
    }

    /** Takes in a report of the mass status. @param isOwn whether it is about an order of the maker */
    void tellOrder(Fields report, boolean isOwn) {
        if (answers(Step.ORDERS, report, Tag.MASS_STATUS_REQ_ID)) {
            toldReports++;
            expectedReports = report.whole(Tag.TOT_NUM_REPORTS, expectedReports);
            if (isLast(report) || !isOwn && report.is(Tag.ORD_STATUS, "8")) {
                enter(Step.DOUBTS);
            }
        }
    }

    /** Takes in a Reject or BusinessMessageReject. @return whether it is about the present question */
    boolean refuse(Fields reject) {
        boolean isAboutStep =
                reject.whole(Tag.REF_SEQ_NUM, 0) == stepNumber || reject.is(Tag.BUSINESS_REJECT_REF_ID, stepId);
        if (isAboutStep) {
            onRejected(reject);
        }
        return isAboutStep;
    }

    /** The maker can work without positions and orders, but its operator has to know. */
    private void onRejected(Fields reject) {
        String rejected = step.request + " was rejected: " + Rejects.reason(reject);
        switch (step) {
            case LISTINGS -> listener.onRefused(rejected);
            case POSITIONS -> {
                notices.add(
                        "positions",
                        rejected + "; hedges and limits count only what this maker has traded. "
                                + (door.key().account().isEmpty()
                                        ? "Set account, which FIX 4.4 requires here, or"
                                        : "Set")
                                + " positions = false to accept this");
                enter(Step.ORDERS);
            }
            case ORDERS -> {
                notices.add(
                        "orders",
                        rejected + "; orders of an earlier run cannot be found, and stay unless cancel = all is set");
                enter(Step.DOUBTS);
            }
            default -> Rejects.report(notices, Step.LISTINGS.request, reject);
        }
    }
}
