package org.calx.protocols.fix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.protocols.client.Cursor;
import org.calx.protocols.client.Follower;
import org.calx.protocols.client.Worker;

/** A session's requests and reports. One thread handles requests, and another sends the client's executions from where the session last stopped. */
final class OrderEntry implements AutoCloseable {
    private static final long CLOCK_SKEW_MS = 1_000;

    private final ClientPort broker;
    private final String client;
    private final Cursor cursor;
    private final long firstLogonMs;
    private final Consumer<Outgoing> out;
    /** Requests that the order's next report of their kind will answer, by order id. */
    private final Map<Long, Fields> cancels = new ConcurrentHashMap<>();

    private final Map<Long, Fields> replaces = new ConcurrentHashMap<>();
    private Worker reporter;
    private boolean isClosed;

    OrderEntry(ClientPort broker, String client, Path folder, Consumer<Outgoing> out) throws IOException {
        this.broker = broker;
        this.client = client;
        this.out = out;
        cursor = new Cursor(folder.resolve("execution"));
        Cursor firstLogon = new Cursor(folder.resolve("first-logon"));
        if (firstLogon.read() == 0) {
            firstLogon.write(System.currentTimeMillis() - CLOCK_SKEW_MS);
        }
        firstLogonMs = firstLogon.read();
    }

    void start() {
        reporter = reporter != null
                ? reporter
                : new Worker("FIX reports to " + client, () -> {
                    long last = cursor.read();
                    try (Follower<Execution> feed = Follower.executions(broker, client, last)) {
                        // A crash may have come between sending a report and storing its number.
                        boolean mayRepeat = true;
                        long startNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - CLOCK_SKEW_MS);
                        while (true) {
                            for (Execution execution : feed.take()) {
                                if (TimeUnit.NANOSECONDS.toMillis(execution.timestampNs()) >= firstLogonMs) {
                                    report(execution, mayRepeat && execution.timestampNs() < startNs);
                                    mayRepeat = false;
                                }
                            }
                        }
                    }
                });
    }

    /** Synchronized with {@link #close}, whose interrupt would otherwise come between the report and its number. */
    private synchronized void report(Execution execution, boolean mayRepeat) throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        OrderView order = execution.order();
        Outgoing report = Reports.of(execution);
        Fields request =
                switch (execution.type()) {
                    case CANCELLED -> cancels.remove(order.orderId());
                    case REPLACED -> replaces.remove(order.orderId());
                    case NEW, FILL, BUSTED, ADJUSTED -> null;
                };
        if (request != null) {
            report.set(Tag.CL_ORD_ID, request.text(Tag.CL_ORD_ID))
                    .set(Tag.ORIG_CL_ORD_ID, request.text(Tag.ORIG_CL_ORD_ID));
        }
        if (mayRepeat) {
            report.getHeader().setString(Tag.POSS_RESEND.number, "Y");
        }
        out.accept(report);
        if (Reports.isClosed(order)) {
            BrokerException tooLate = new BrokerException(BrokerException.Reason.ORDER_CLOSED, "the order ended first");
            Stream.of(cancels.remove(order.orderId()), replaces.remove(order.orderId()))
                    .filter(Objects::nonNull)
                    .forEach(late -> out.accept(Reports.cancelRejection(late, order, tooLate)));
        }
        cursor.write(execution.sequence());
    }

    /** Waits for the broker's answer. @return whether the message's type is supported */
    boolean handle(Fields request) {
        switch (request.text(Tag.MSG_TYPE)) {
            case "D" -> attempt(() -> place(request), why -> out.accept(Reports.rejection(request, why)));
            case "H" -> attempt(() -> status(request), why -> out.accept(Reports.rejection(request, why)));
            case "F", "G" ->
                attempt(() -> change(request), why -> out.accept(Reports.cancelRejection(request, null, why)));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Any other failure leaves the outcome unknown. It ends the connection without an answer, and the client sends the request again. */
    private static void attempt(Runnable action, Consumer<BrokerException> reject) {
        try {
            action.run();
        } catch (MisfitException e) {
            reject.accept(new BrokerException(BrokerException.Reason.INVALID_REQUEST, e.getMessage()));
        } catch (BrokerException e) {
            reject.accept(e);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof BrokerException rejection)) {
                throw e;
            }
            reject.accept(rejection);
        }
    }

    private void place(Fields request) {
        OrderRequest order = OrderTerms.order(request, client);
        // The broker answers in order, so this tells a repeat, which causes no execution, from a new order.
        CompletableFuture<OrderView> earlier = broker.status(client, order.clientOrderId());
        // The rate limit must not make an order that exists look rejected.
        OrderView placed = broker.submit(client, order)
                .exceptionallyCompose(problem ->
                        problem instanceof BrokerException why && why.reason() == BrokerException.Reason.RATE_LIMIT
                                ? earlier.exceptionallyCompose(_ -> CompletableFuture.failedFuture(why))
                                : CompletableFuture.failedFuture(problem))
                .join();
        if (earlier.handle((found, _) -> found != null).join()) {
            out.accept(Reports.of(placed, "I", "0"));
        }
    }

    private void status(Fields request) {
        OrderView order = broker.status(client, request.text(Tag.CL_ORD_ID)).join();
        out.accept(Reports.of(order, "I", "0").setIfAny(Tag.ORD_STATUS_REQ_ID, request.text(Tag.ORD_STATUS_REQ_ID)));
    }

    private void change(Fields request) {
        String id = request.text(Tag.ORIG_CL_ORD_ID);
        OrderTerms.require(
                !id.isEmpty() && !request.text(Tag.CL_ORD_ID).isEmpty(),
                Tag.CL_ORD_ID + " and " + Tag.ORIG_CL_ORD_ID + " are required");
        OrderView order = broker.status(client, id).join();
        boolean isCancel = request.is(Tag.MSG_TYPE, "F");
        Map<Long, Fields> pending = isCancel ? cancels : replaces;
        if (pending.putIfAbsent(order.orderId(), request) != null) {
            BrokerException why =
                    new BrokerException(BrokerException.Reason.INVALID_REQUEST, "an earlier request is still pending");
            out.accept(Reports.cancelRejection(request, order, why).set(Tag.CXL_REJ_REASON, 3));
            return;
        }
        attempt(() -> (isCancel ? broker.cancel(client, id) : replace(order, request)).join(), why -> {
            if (pending.remove(order.orderId(), request)) {
                out.accept(Reports.cancelRejection(request, order, why));
            }
        });
    }

    private CompletableFuture<OrderView> replace(OrderView order, Fields request) {
        OrderRequest terms = OrderTerms.order(request, client);
        OrderTerms.require(
                terms.side() == order.side()
                        && terms.instrument().equals(order.instrument())
                        && (terms.strategy().isEmpty() || terms.strategy().equals(order.strategy())),
                "only quantity and price can change");
        return broker.replace(
                client,
                request.text(Tag.ORIG_CL_ORD_ID),
                terms.clientOrderId(),
                terms.lots(),
                terms.limitPriceMicros());
    }

    @Override
    public void close() {
        if (reporter != null) {
            synchronized (this) {
                isClosed = true;
            }
            reporter.close();
        }
    }
}
