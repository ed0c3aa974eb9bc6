package org.calx.maker.fix;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What a venue is asked after each logon and gap fill, one question after the other: instruments, positions, orders, and each order that it has not told of. */
final class Inquiry {
    private static final long PATIENCE_NS = 10_000_000_000L;
    private static final long LIST_EVERY_NS = 60_000_000_000L;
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
    private final Consumer<String> refused;
    /** What is asked about with which MDReqID. */
    private final Map<String, Listed> subscribed = new HashMap<>();

    private Step step = Step.LOGON;
    private long stepNs;
    private long stepNumber;
    private long toldReports;
    private long lastId;
    private long nowNs;
    private long listedNs;

    /** @param life which start of the maker this is @param refused told why the venue cannot be worked with */
    Inquiry(FixDoor door, long life, FixSession session, Market market, OwnOrders orders, Consumer<String> refused) {
        this.door = door;
        this.life = life;
        this.session = session;
        this.market = market;
        this.orders = orders;
        this.refused = refused;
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

    /** Asks everything anew. */
    void begin(long newNowNs) {
        nowNs = newNowNs;
        market.clearBooks();
        subscribed.clear();
        orders.beginSnapshot();
        market.all().forEach(this::subscribe);
        enter(Step.LISTINGS);
    }

    /** Nothing is known for certain any more. */
    void stop() {
        step = Step.LOGON;
    }

    /** Goes on if there is something to do, while somebody is logged on. */
    void work(long newNowNs) {
        nowNs = newNowNs;
        if (step == Step.DOUBTS && !orders.hasDoubts()) {
            step = Step.DONE;
        } else if (step == Step.DONE && nowNs - listedNs >= LIST_EVERY_NS) {
            list();
        } else if (step != Step.DONE && nowNs - stepNs >= PATIENCE_NS) {
            refused.accept(step.request + " has no answer");
        }
    }

    /** The instrument that a refresh is about, if it was asked for with its MDReqID; else null. */
    Listed subject(Fields refresh) {
        return subscribed.get(refresh.text(Tag.MD_REQ_ID));
    }

    private void enter(Step next) {
        step = next;
        stepNs = nowNs;
        toldReports = 0;
        switch (next) {
            case LISTINGS -> list();
            case POSITIONS -> {
                if (door.asksForPositions()) {
                    stepNumber = session.send(
                            Outgoing.positions(door.key().account()).set(Tag.POS_REQ_ID, nextId()));
                } else {
                    enter(Step.ORDERS);
                }
            }
            case ORDERS ->
                stepNumber =
                        session.send(Outgoing.massStatus(door.key().account()).set(Tag.MASS_STATUS_REQ_ID, nextId()));
            case DOUBTS -> orders.endSnapshot();
            default -> {
                // Nothing is asked.
            }
        }
    }

    private void list() {
        listedNs = nowNs;
        stepNumber = session.send(Outgoing.securityList().set(Tag.SECURITY_REQ_ID, nextId()));
    }

    private void subscribe(Listed instrument) {
        String id = nextId();
        subscribed.put(id, instrument);
        List<String> entries = door.version() == FixDoor.Version.FIX44
                ? List.of("0", "1", "2", "6")
                : List.of("0", "1", "2", "6", "H");
        Outgoing request = new Outgoing("V")
                .set(Tag.MD_REQ_ID, id)
                .set(Tag.SUBSCRIPTION_REQUEST_TYPE, "1")
                .set(Tag.MARKET_DEPTH, "1")
                .set(Tag.MD_UPDATE_TYPE, "1")
                .add(Tag.NO_MD_ENTRY_TYPES, Tag.MD_ENTRY_TYPE, entries);
        session.send(request.add(instrument));
    }

    void tellListings(Fields message) {
        message.group(Tag.NO_RELATED_SYM).forEach(this::add);
        if (step != Step.LISTINGS) {
            return;
        }
        toldReports += message.group(Tag.NO_RELATED_SYM).size();
        boolean isLast = message.has(Tag.LAST_FRAGMENT)
                ? message.is(Tag.LAST_FRAGMENT, "Y")
                : toldReports >= message.whole(Tag.TOT_NO_RELATED_SYM, 0);
        if (isLast) {
            if (market.misfit().isEmpty()) {
                enter(Step.POSITIONS);
            } else {
                refused.accept("nothing that it lists can be traded: " + market.misfit());
            }
        }
    }

    void add(Fields row) {
        Listed added = market.list(row);
        if (added != null) {
            subscribe(added);
        }
    }

    void tellPosition(Fields message) {
        if (step != Step.POSITIONS) {
            return;
        }
        if (toldReports++ == 0) {
            market.clearPositions();
        }
        market.setPosition(message);
        if (toldReports >= message.whole(Tag.TOTAL_NUM_POS_REPORTS, 1)) {
            enter(Step.ORDERS);
        }
    }

    /** Takes in how many positions there are. */
    void tellPositions(Fields message) {
        boolean isRefused = message.whole(Tag.POS_REQ_RESULT, 0) != 0;
        if (step == Step.POSITIONS && (isRefused || message.is(Tag.TOTAL_NUM_POS_REPORTS, "0"))) {
            endPositions(message);
        }
    }

    /** There are none, or the venue does not tell: then they are what own orders have traded. */
    private void endPositions(Fields message) {
        if (message.whole(Tag.POS_REQ_RESULT, 0) == 0 || message.is(Tag.POS_REQ_RESULT, "2")) {
            market.clearPositions();
        }
        enter(Step.ORDERS);
    }

    /** Takes in a report of the mass status. @param isOwn whether it is about an order */
    void tellOrder(Fields report, boolean isOwn) {
        toldReports++;
        boolean isLast = report.is(Tag.LAST_RPT_REQUESTED, "Y")
                || toldReports >= report.whole(Tag.TOT_NUM_REPORTS, Long.MAX_VALUE)
                || !isOwn && report.is(Tag.ORD_STATUS, "8");
        if (step == Step.ORDERS && isLast) {
            enter(Step.DOUBTS);
        }
    }

    /** Takes in that a question was not understood. Without positions and orders it can do. */
    void refuse(long number, String why) {
        if (number == stepNumber) {
            switch (step) {
                case LISTINGS -> refused.accept(step.request + " was refused: " + why);
                case POSITIONS -> enter(Step.ORDERS);
                case ORDERS -> enter(Step.DOUBTS);
                default -> {
                    // Asked again in a minute.
                }
            }
        }
    }
}
