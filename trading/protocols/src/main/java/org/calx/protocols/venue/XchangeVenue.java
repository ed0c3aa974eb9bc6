package org.calx.protocols.venue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;
import org.calx.maker.Notices;
import org.calx.protocols.client.Worker;

/** A venue behind an XChange adapter, polled over REST. One thread reads books, and another does everything about orders in the order asked. */
final class XchangeVenue implements VenuePort {
    private static final long MAX_QUEUED_NS = TimeUnit.SECONDS.toNanos(2);

    private final String name;
    private final XchangeClient client;
    private final OrderNames names;
    private final Path folder;
    private final Duration interval;
    private final Set<String> neverAccepted;
    private final BlockingQueue<Runnable> requests = new LinkedBlockingQueue<>();
    private final Map<Long, ChildOrder> working = new TreeMap<>();
    private final Set<Long> cancelling = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isReconciling = new AtomicBoolean();
    private final Notices notices = new Notices();
    private final List<Worker> workers = new ArrayList<>();
    private volatile boolean isConnected;
    private VenueListener listener;
    private FillLog log;

    /** @param neverAccepted names of unanswered orders of which the operator has found no trace at the venue */
    XchangeVenue(
            String name,
            XchangeClient client,
            OrderNames names,
            Path folder,
            Duration interval,
            Set<String> neverAccepted) {
        this.name = name;
        this.client = client;
        this.names = names;
        this.folder = folder;
        this.interval = interval;
        this.neverAccepted = neverAccepted;
    }

    @Override
    public Set<Feature> features() {
        return Set.of();
    }

    @Override
    public void start(Set<String> symbols, VenueListener to) {
        listener = to;
        log = new FillLog(folder);
        workers.add(new Worker(name + " books", () -> readBooks(symbols)));
        workers.add(new Worker(name + " orders", this::serve));
    }

    private void readBooks(Set<String> symbols) throws InterruptedException {
        try {
            client.connect();
            for (; ; Thread.sleep(interval)) {
                List<VenueBook> books = symbols.stream().map(client::book).toList();
                if (!isConnected) {
                    isConnected = true;
                    listener.onConnected();
                }
                books.forEach(listener::onBook);
            }
        } catch (RuntimeException e) {
            isConnected = false;
            listener.onDisconnected(e.getMessage());
            throw e;
        }
    }

    private void serve() throws InterruptedException {
        for (long dueNs = System.nanoTime(); ; ) {
            Runnable request = requests.poll(dueNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (request != null) {
                attempt(request);
            }
            if (System.nanoTime() - dueNs >= 0) {
                List.copyOf(working.values()).forEach(order -> attempt(() -> refresh(order)));
                dueNs = System.nanoTime() + interval.toNanos();
            }
            VenueSettings.log(name, notices, System.nanoTime());
        }
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (XchangeClient.Failure | IllegalStateException | ArithmeticException e) {
            notices.add(e.getMessage(), e.getMessage());
        }
    }

    @Override
    public void send(ChildOrder order) {
        long queuedNs = System.nanoTime();
        requests.add(() -> {
            if (!isConnected || System.nanoTime() - queuedNs > MAX_QUEUED_NS) {
                reject(VenueSettings.notSent(listener, order, isConnected ? "the venue is too slow" : "not connected"));
            } else {
                place(order);
            }
        });
    }

    /** Holds the lock of {@link #close}, whose interrupt would lose the answer and with it the order's id. */
    private synchronized void place(ChildOrder order) {
        boolean isSent = false;
        try {
            Object prepared = client.prepare(order, names.of(order.id()));
            isSent = true;
            log.setVenueId(order.id(), Objects.toString(client.place(prepared), ""));
            log.sync();
        } catch (XchangeClient.Failure e) {
            if (isSent && !client.isRefusal(e)) {
                throw e;
            }
            reject(new ChildReport(order.id(), ChildReport.Status.REJECTED, 0, e.getMessage()));
            return;
        }
        working.put(order.id(), order);
        refresh(order);
    }

    private void reject(ChildReport report) {
        log.setClosed(report.childId(), 0);
        log.sync();
        listener.onReport(report);
    }

    /** Reports the order's state. An immediate order that the venue lets rest is cancelled. */
    private ChildReport refresh(ChildOrder order) {
        long id = order.id();
        if (log.isComplete(id)) {
            return new ChildReport(id, ChildReport.Status.DONE, log.lots(id), "");
        }
        XchangeClient.State state = client.order(order, venueId(order))
                .orElseThrow(() -> new IllegalStateException("the venue no longer knows order " + names.of(id)));
        List<VenueFill> fills = log.total(id, state.filledLots(), () -> Optional.ofNullable(state.averagePrice())
                .orElseThrow(() ->
                        new IllegalStateException("the adapter gives no average price for order " + names.of(id))));
        if (state.status() == ChildReport.Status.WORKING) {
            working.put(id, order);
        } else {
            working.remove(id);
            log.setClosed(id, state.filledLots());
        }
        log.sync();
        fills.forEach(listener::onFill);
        ChildReport report = new ChildReport(id, state.status(), state.filledLots(), "");
        listener.onReport(report);
        if (state.status() == ChildReport.Status.WORKING && order.type() != ChildOrder.Type.LIMIT) {
            cancel(order);
        }
        return report;
    }

    /** XChange has no general way to find a closed order by its client id, so only an open one can be recovered. */
    private String venueId(ChildOrder order) {
        String orderName = names.of(order.id());
        if (log.venueId(order.id()).isEmpty()) {
            log.setVenueId(
                    order.id(),
                    client.venueIdOfOpenOrder(orderName)
                            .orElseThrow(
                                    () -> new IllegalStateException(
                                            "order " + orderName
                                                    + " got no answer and is not open; look for it at the venue, and list it in never-accepted if it has no fill")));
        }
        return log.venueId(order.id());
    }

    @Override
    public void cancel(ChildOrder order) {
        if (isConnected && cancelling.add(order.id())) {
            requests.add(() -> {
                cancelling.remove(order.id());
                if (!log.isComplete(order.id())) {
                    working.put(order.id(), order);
                    client.cancel(order, venueId(order));
                }
            });
        }
    }

    @Override
    public void reconcile(long requestId, List<ChildOrder> orders) {
        if (isConnected && isReconciling.compareAndSet(false, true)) {
            requests.add(() -> {
                isReconciling.set(false);
                List<ChildReport> reports = orders.stream()
                        .filter(order -> !neverAccepted.contains(names.of(order.id()))
                                || !log.venueId(order.id()).isEmpty())
                        .map(this::refresh)
                        .toList();
                listener.onReconciled(
                        requestId,
                        new VenueState(
                                reports,
                                reports.stream()
                                        .flatMap(report -> log.fills(report.childId()).stream())
                                        .toList(),
                                null));
            });
        }
    }

    @Override
    public synchronized void close() {
        isConnected = false;
        workers.forEach(Worker::close);
        if (log != null) {
            log.close();
        }
    }
}
