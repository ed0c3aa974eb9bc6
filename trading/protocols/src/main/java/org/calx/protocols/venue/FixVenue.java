package org.calx.protocols.venue;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;
import org.calx.connect.fix.FixEndpoint;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.fix.Book;
import org.calx.connect.internal.fix.FixAdapter;
import org.calx.connect.internal.fix.MarketData;
import org.calx.connect.internal.fix.Names;
import org.calx.connect.internal.fix.OrderReport;
import org.calx.connect.internal.fix.Reject;
import org.calx.connect.internal.fix.Security;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;
import org.calx.maker.port.Throttle;
import org.calx.model.Side;

/** The broker's child orders at a venue that speaks FIX, with orders and market data in one session. */
final class FixVenue implements VenuePort, FixAdapter.Listener {
    private static final long BEAT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long RESUBSCRIBE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int SENT_KEPT = 10_000;
    private static final int DEPTH = 10;
    /** A rejection with such a text admits that the order may exist. */
    private static final Pattern UNDECIDED =
            Pattern.compile("(?i)time[d_ ]*out|outcome.unknown|status.unknown|duplicate");

    /**
     * @param currency of the collateral to ask for; empty to ask for neither positions nor collateral
     * @param hasMarks whether entries of type H, which FIX defines as the middle price, are the venue's mark
     */
    record Settings(FixEndpoint endpoint, String account, String currency, Set<Feature> features, boolean hasMarks) {}

    /** A request to lower a child's quantity. */
    private record Cut(ChildOrder order, long totalLots, String id, long sequenceNumber) {}

    final Settings settings;
    final OrderNames names;
    final Notices notices = new Notices();
    FixAdapter adapter;
    FillLog log;
    long connectedNs;
    private final Throttle throttle;
    private final Map<String, Book> books = new TreeMap<>();
    private final Set<Book> changed = new LinkedHashSet<>();
    private final NavigableMap<Long, Long> childBySequence = new TreeMap<>();
    private final Map<Long, Cut> cuts = new HashMap<>();
    private VenueListener listener;
    private FixReconciliation reconciliation;
    private long nowNs;
    private long beatNs;
    private long subscribedNs;
    private long lastRequest;

    FixVenue(Settings settings, OrderNames names, Throttle throttle) {
        this.settings = settings;
        this.names = names;
        this.throttle = throttle;
    }

    @Override
    public Set<Feature> features() {
        return settings.features();
    }

    @Override
    public void start(Set<String> symbols, VenueListener to) {
        listener = to;
        log = new FillLog(settings.endpoint().folder());
        // A crash may have come between this log and the journal.
        log.corrections().forEach(to::onCorrection);
        MarketData.Scope scope = new MarketData.Scope(true, false, settings.hasMarks(), false);
        adapter = new FixAdapter(
                new FixAdapter.Settings(settings.endpoint(), settings.account(), scope, this::nextRequest),
                Tap.NONE,
                notices,
                this);
        symbols.forEach(symbol -> books.put(symbol, new Book(new Names(symbol), Micros.decimal(1), true)));
        books.values().forEach(adapter.marketData()::add);
    }

    @Override
    public void poll(long timeNs) {
        nowNs = timeNs;
        adapter.poll(nowNs);
        if (nowNs - beatNs >= BEAT_NS && adapter.isLoggedOn()) {
            beat();
        }
        for (Book book : changed) {
            if (book.hasSnapshot()) {
                listener.onBook(new VenueBook(book.names().symbol(), levels(book, true), levels(book, false)));
            }
        }
        changed.clear();
        if (reconciliation != null) {
            boolean waits = nowNs - reconciliation.heardNs < ANSWER_NS;
            VenueState state = reconciliation.result(waits, nowNs);
            long requestId = reconciliation.requestId;
            reconciliation = state == null && waits ? reconciliation : null;
            if (state != null) {
                listener.onReconciled(requestId, state);
            }
        }
        VenueSettings.log(settings.endpoint().name(), notices, nowNs);
    }

    /** A quiet book is current only while the venue still answers. */
    private void beat() {
        beatNs = nowNs;
        if (nowNs - adapter.heardNs() < FRESH_NS) {
            changed.addAll(books.values());
        }
        if (nowNs - adapter.heardNs() >= BEAT_NS) {
            adapter.ping();
        }
        if (nowNs - subscribedNs >= RESUBSCRIBE_NS) {
            subscribedNs = nowNs;
            adapter.marketData().retry();
        }
    }

    private static List<VenueBook.Level> levels(Book book, boolean isBid) {
        return book.lotsByTicks(isBid).entrySet().stream()
                .limit(DEPTH)
                .map(level -> new VenueBook.Level(level.getKey(), level.getValue()))
                .toList();
    }

    /** Unique across restarts too, because it follows the clock. */
    private String nextRequest() {
        lastRequest = Math.max(lastRequest + 1, TimeUnit.NANOSECONDS.toMicros(nowNs));
        return Long.toString(lastRequest, Character.MAX_RADIX);
    }

    @Override
    public void onLogon() {
        connectedNs = nowNs;
        subscribedNs = nowNs;
        adapter.askSecurities();
        adapter.marketData().restart();
        listener.onConnected();
    }

    @Override
    public void onGapFilled() {
        // The subscriptions may be among what was skipped. Orders that were are found by reconciliation.
        adapter.marketData().dropAll();
        adapter.marketData().retry();
    }

    @Override
    public void onLost(boolean wasReached, String why) {
        changed.clear();
        childBySequence.clear();
        cuts.clear();
        reconciliation = null;
        listener.onDisconnected(why);
    }

    @Override
    public void onMisfit(String problem, RuntimeException cause) {
        notices.add("misfit", problem);
        reconciliation = null;
    }

    @Override
    public void onSecurity(Security security) {
        String symbol = security.names().symbol();
        if (books.containsKey(symbol)) {
            security.multiplierMicros().ifPresent(size -> listener.onNews(new VenueNews.Sized(symbol, size)));
        }
    }

    @Override
    public void onChanged(Book book) {
        changed.add(book);
    }

    @Override
    public void onTrade(Book book, long priceMicros, long lots) {
        listener.onTrade(book.names().symbol(), priceMicros, lots);
    }

    @Override
    public void onMiddle(Book book, long priceMicros) {
        if (settings.hasMarks()) {
            listener.onMark(book.names().symbol(), priceMicros);
        }
    }

    @Override
    public void onGap(Book book) {
        listener.onGap(book.names().symbol());
    }

    /** A rejected cancel says nothing of the order. */
    @Override
    public void onReject(Reject reject) {
        reject.log(notices);
        Long id = childBySequence.remove(reject.sequenceNumber());
        if (id != null && !UNDECIDED.matcher(reject.text()).find()) {
            listener.onReport(new ChildReport(id, ChildReport.Status.REJECTED, 0, reject.text()));
        }
        cuts.values().stream()
                .filter(cut -> reject.isAbout(cut.sequenceNumber(), cut.id()))
                .findFirst()
                .ifPresent(cut -> cancel(cut.order()));
    }

    @Override
    public void onReport(OrderReport message) {
        long id = Math.max(names.idOf(message.clientId()), names.idOf(message.originalClientId()));
        if (id != 0 && message.isCorrection()) {
            FixFills.correct(log, id, message, listener);
            return;
        }
        if (id != 0 && rejectsRequest(id, message)) {
            if (cuts.get(id) instanceof Cut cut && cut.id().equals(message.clientId())) {
                cancel(cut.order());
            }
            return;
        }
        boolean isStatus = message.event() == OrderReport.Event.STATUS;
        boolean saysNothing = isStatus
                ? message.isRejected() && (message.cause() == OrderReport.Cause.UNKNOWN_ORDER || !message.hasVenueId())
                : message.event() == OrderReport.Event.REJECTED
                        && (message.cause() == OrderReport.Cause.DUPLICATE
                                || UNDECIDED.matcher(message.text()).find());
        ChildReport report = id == 0 || saysNothing || message.isOfLeg() ? null : record(id, message);
        if (isStatus && reconciliation != null) {
            reconciliation.onStatus(message, report, nowNs);
        }
    }

    /** Some venues reject a cancel or a replace with an ExecutionReport, whose order still rests. */
    private boolean rejectsRequest(long id, OrderReport message) {
        return message.event() == OrderReport.Event.REJECTED
                && !message.clientId().equals(names.of(id))
                && !message.clientId().equals(log.venueId(id));
    }

    private ChildReport record(long id, OrderReport message) {
        if (message.isDoneForDay() && !log.isComplete(id)) {
            // A good-till-cancelled order that is done for the day would come back tomorrow, beside its successor.
            adapter.cancel(message, requestName(id));
        }
        boolean isReplaced = message.event() == OrderReport.Event.REPLACED;
        boolean isRenamed = isReplaced
                || message.event() == OrderReport.Event.STATUS
                        && !message.hasEnded()
                        && message.clientId().contains(".");
        if (isRenamed && !message.clientId().equals(log.venueId(id))) {
            log.setVenueId(id, message.clientId());
        }
        ChildReport report = FixFills.record(log, id, message, listener);
        if ((isReplaced || message.hasEnded()) && cuts.remove(id) instanceof Cut cut && isReplaced) {
            listener.onNews(new VenueNews.Reduced(id, message.orderLots(cut.totalLots())));
        }
        return report;
    }

    /** A replace gives an order a new ClOrdID, by which later requests must name it. */
    String currentName(ChildOrder order) {
        return log.venueId(order.id()).isEmpty() ? names.of(order.id()) : log.venueId(order.id());
    }

    private String requestName(long childId) {
        return names.of(childId) + "." + nextRequest();
    }

    @Override
    public void send(ChildOrder order) {
        if (!adapter.isLoggedOn() || !throttle.tryAcquire(nowNs)) {
            listener.onReport(
                    VenueSettings.notSent(listener, order, adapter.isLoggedOn() ? "rate limit" : "not connected"));
            return;
        }
        long sequence = adapter.orders()
                .place(
                        names.of(order.id()),
                        new Names(order.symbol()),
                        VenueSettings.terms(order, order.lots(), BigDecimal::valueOf));
        if (sequence > 0) {
            childBySequence.put(sequence, order.id());
        }
        if (childBySequence.size() > SENT_KEPT) {
            childBySequence.pollFirstEntry();
        }
    }

    /** After a bust, venues differ in what an order's quantity counts. */
    @Override
    public void reduce(ChildOrder order, long totalLots) {
        if (log.isCorrected(order.id())) {
            cancel(order);
        } else if (adapter.isLoggedOn() && throttle.tryAcquireUrgent(nowNs)) {
            String id = requestName(order.id());
            long sequence = adapter.orders()
                    .replace(
                            id,
                            currentName(order),
                            new Names(order.symbol()),
                            VenueSettings.terms(order, totalLots, BigDecimal::valueOf));
            cuts.put(order.id(), new Cut(order, totalLots, id, sequence));
        }
    }

    @Override
    public void cancel(ChildOrder order) {
        cuts.remove(order.id());
        if (adapter.isLoggedOn() && throttle.tryAcquireUrgent(nowNs)) {
            adapter.orders()
                    .cancel(
                            requestName(order.id()),
                            currentName(order),
                            new Names(order.symbol()),
                            order.side() == Side.BUY,
                            order.lots());
        }
    }

    @Override
    public void reconcile(long requestId, List<ChildOrder> orders) {
        if (adapter.isLoggedOn() && reconciliation == null) {
            reconciliation = new FixReconciliation(requestId, orders, this, nowNs);
        }
    }

    @Override
    public void close() {
        if (adapter != null) {
            adapter.close();
            log.close();
        }
    }
}
