package org.calx.fix.business;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.Inbound;
import org.calx.fix.message.RequestType;
import org.calx.fix.session.FixSession;
import org.calx.fix.session.SessionListener;
import org.calx.fix.session.Sessions;
import org.calx.fix.store.Journal;
import org.calx.view.Changes;
import org.calx.view.VenueMirror;

/** The application layer: requests of sessions in, and reports made from the event stream out. */
public final class FixApplication implements SessionListener, EventReader {
    private static final System.Logger LOG = System.getLogger(FixApplication.class.getName());
    private static final String CURSOR = "cursor";
    private static final String CURSOR_TIME = "cursor-time";

    private final Journal journal;
    private final Desk desk;
    private final OrderReporter reporter;
    private final TradeReports tradeReports;
    private final Corrections corrections;
    private final Securities securities;
    private final MarketData marketData;
    private final Requests requests;
    /** Commands that wait until the gateway's view knows the instruments, as after a start from a state image. */
    private final Deque<Execution> backlog = new ArrayDeque<>();

    private List<ExchangeEvent> events = new ArrayList<>();
    private final long restoredSequence;
    private final long restoredNs;
    private long reportedNs;
    private long readSequence;
    private long reportedSequence;
    private long committedSequence;

    /** Restores the state in a journal. */
    public FixApplication(Journal journal, Sessions sessions, VenueMirror mirror, ExchangeClient client) {
        this.journal = journal;
        restoredNs = Long.parseLong(Objects.requireNonNullElse(journal.get(CURSOR_TIME), "0"));
        desk = new Desk(mirror, sessions, new Orders(journal, restoredNs, mirror::estimatedLogNs));
        reporter = new OrderReporter(desk);
        tradeReports = new TradeReports(desk, journal);
        corrections = new Corrections(desk, tradeReports);
        securities = new Securities(desk);
        marketData = new MarketData(desk);
        requests = new Requests(desk, journal, client, handlers(), this::commit);
        restoredSequence = cursor(journal);
        readSequence = restoredSequence;
        reportedSequence = readSequence;
        committedSequence = readSequence;
        sessions.listen(
                this,
                session -> requests.hasUnanswered(session) || desk.orders().hasOpen(session));
    }

    /** The last event that a journal reflects. */
    public static long cursor(Journal journal) {
        return Long.parseLong(Objects.requireNonNullElse(journal.get(CURSOR), "0"));
    }

    private Map<RequestType, Handler> handlers() {
        NewOrders newOrders = new NewOrders(desk);
        OrderChanges changes = new OrderChanges(desk, reporter);
        OrderQueries orders = new OrderQueries(desk);
        AccountQueries account = new AccountQueries(desk);
        Map<RequestType, Handler> handlers = new EnumMap<>(RequestType.class);
        for (RequestType type : RequestType.values()) {
            Handler handler =
                    switch (type) {
                        case NEW_ORDER, NEW_MULTILEG -> newOrders;
                        case REPLACE, REPLACE_MULTILEG, CANCEL -> changes;
                        case MASS_CANCEL -> new MassCancels(desk);
                        case MASS_QUOTE -> new MassQuotes(desk);
                        case QUOTE_REQUEST -> new QuoteRequests(desk);
                        case TRADE_CAPTURE -> new Blocks(desk, tradeReports);
                        case TRADE_CAPTURE_REQUEST -> tradeReports;
                        case ORDER_STATUS -> Handler.query(orders::status);
                        case MASS_STATUS -> Handler.query(orders::massStatus);
                        case SECURITY_LIST -> Handler.query(securities::list);
                        case SECURITY_STATUS -> Handler.query(securities::status);
                        case MARKET_DATA -> marketData;
                        case POSITIONS -> Handler.query(account::positions);
                        case COLLATERAL -> Handler.query(account::collateral);
                    };
            handlers.put(type, handler);
        }
        return handlers;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (sequence == restoredSequence && sequence <= readSequence && timestampNs != restoredNs) {
            forgetSessions("its store belongs to another history of the exchange");
        }
        if (sequence <= readSequence) {
            return;
        }
        if (sequence > readSequence + 1) {
            forgetSessions("the events from " + (readSequence + 1) + " to " + (sequence - 1) + " have been pruned");
        }
        readSequence = sequence;
        events.add(event);
        if (lastOfCommand) {
            if (desk.sessions().isEmpty()) {
                reportedSequence = sequence;
                reportedNs = timestampNs;
                events.clear();
            } else {
                backlog.add(new Execution(sequence - events.size() + 1, timestampNs, events));
                events = new ArrayList<>();
            }
            while (!backlog.isEmpty() && desk.mirror().isReady()) {
                report(backlog.removeFirst());
            }
        }
    }

    private void report(Execution execution) {
        execution.request = execution.result() == null ? null : requests.take(execution.result());
        reporter.report(execution);
        if (execution.request != null) {
            requests.finish(execution);
        }
        tradeReports.reportBlocks(execution);
        corrections.report(execution);
        reportedSequence = execution.lastSequence();
        reportedNs = execution.timestampNs;
    }

    /**
     * Ends the recovery.
     *
     * @param fenceSequence the result of this process's first command: no command of an earlier process can be executed after it
     */
    public void recovered(long fenceSequence, long lastSequence) {
        if (fenceSequence <= restoredSequence) {
            forgetSessions("its store is ahead of the exchange, which has been restored or replaced");
            readSequence = lastSequence;
            reportedSequence = lastSequence;
            reportedNs = desk.mirror().logNowNs();
        }
        requests.rejectInterrupted();
    }

    /** Without the missing events the reports would be wrong. Lower sequence numbers make clients notice and reconcile. */
    private void forgetSessions(String why) {
        if (!desk.sessions().isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the FIX acceptor starts all sessions again at sequence number 1: " + why);
            requests.forgetInterrupted();
            desk.orders().clear();
            desk.sessions().clear();
            backlog.clear();
            events.clear();
        }
    }

    /** Sends market data. */
    public void onChanges(Changes changes) {
        securities.onChanges(changes);
        marketData.onChanges(changes);
    }

    @Override
    public void onRequest(FixSession session, RequestType type, Inbound message) {
        requests.add(session, type, message);
    }

    @Override
    public void onCreated(FixSession session) {
        desk.mirror().accounts().find(session.accountId()).stream()
                .flatMap(account -> account.openOrders().stream())
                .filter(order -> desk.orders().byId(order.orderId) == null)
                .forEach(order -> desk.orders().save(Order.of(order)));
    }

    @Override
    public void onDisconnected(FixSession session) {
        securities.unsubscribe(session);
        marketData.unsubscribe(session);
    }

    /** Starts queued requests, and commits if a client waits for that. */
    public void work() {
        requests.startQueued();
        if (desk.sessions().needsCommit()) {
            commit();
        }
    }

    /** Makes the state durable together with its place in the event stream, and releases the messages. */
    public void commit() {
        if (reportedSequence != committedSequence) {
            journal.put(CURSOR, Long.toString(reportedSequence));
            journal.put(CURSOR_TIME, Long.toString(reportedNs));
            committedSequence = reportedSequence;
        }
        desk.orders().stage();
        desk.sessions().commit();
    }
}
