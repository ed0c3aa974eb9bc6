package org.calx.records.home;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.api.client.internal.OrderFlow;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;
import org.calx.model.RejectReason;
import org.calx.model.internal.OrderRules;
import org.calx.service.account.Holdings.Attention;
import org.calx.service.account.Holdings.Concern;
import org.calx.service.account.Notice;
import org.calx.service.store.Transaction;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;
import org.jspecify.annotations.NullMarked;

/** Reports the orders that end without their owner's word, and the positions that their protective stop does not protect. */
@NullMarked
final class OrderNotices {
    /** Holds the stops that have triggered and cannot trade, and those that the venue has ended. */
    static final String MIGRATION = """
            CREATE TABLE failed_stop (account INTEGER, order_id BIGINT, instrument INTEGER NOT NULL, concern TEXT NOT NULL,
                since_ms BIGINT NOT NULL, PRIMARY KEY (account, order_id));
            """;

    private static final int MAX_NOTICES_A_DAY = 20;

    /** Long enough for a weekend. Without an end, a position that its owner keeps on purpose would need them for ever. */
    private static final long LOST_KEPT_MS = Duration.ofDays(3).toMillis();

    private final Context context;
    private final AccountChanges.Sink sink;

    /** A stop that cannot fill is cancelled in the command that triggers it, before the next one triggers. */
    private long triggeredOrderId;

    OrderNotices(Context context, AccountChanges.Sink sink) {
        this.context = context;
        this.sink = sink;
    }

    void onEvent(Transaction sql, long timestampNs, ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.OrderTriggered triggered -> triggeredOrderId = triggered.orderId();
            case ExchangeEvent.OrderCancelled order
            when isNews(order) -> {
                Notice notice = notice(
                        Notice.Topic.ORDER, order.instrumentId(), order.reason().name());
                add(sql, order.accountId(), order.orderId(), timestampNs, notice);
            }
            case ExchangeEvent.ProtectiveStopSet stop -> onSet(sql, timestampNs, stop);
            case ExchangeEvent.ProtectiveStopEnded stop -> onEnded(sql, timestampNs, stop);
            default -> {}
        }
    }

    /** The answer to an order reports what it could not fill at once. A stop's owner has had that answer long ago. */
    private boolean isNews(ExchangeEvent.OrderCancelled order) {
        return OrderFlow.isUnasked(order.reason())
                && (!OrderFlow.isRemainder(order.reason()) || order.orderId() == triggeredOrderId);
    }

    private void onSet(Transaction sql, long timestampNs, ExchangeEvent.ProtectiveStopSet stop) {
        sql.update(
                "DELETE FROM failed_stop WHERE account = ? AND instrument = ? AND concern = ? AND order_id < ?",
                stop.accountId(),
                stop.instrumentId(),
                Concern.PROTECTION_LOST.name(),
                stop.orderId());
        if (stop.waitingReason() == RejectReason.NONE) {
            forget(sql, stop.accountId(), stop.orderId());
            return;
        }
        remember(sql, stop.accountId(), stop.orderId(), stop.instrumentId(), Concern.STOP_WAITING, timestampNs);
        String reason = OrderRules.waitingReason(stop.waitingReason());
        Notice notice = notice(Notice.Topic.STOP_WAITING, stop.instrumentId(), reason);
        add(sql, stop.accountId(), stop.orderId(), timestampNs, notice);
    }

    private void onEnded(Transaction sql, long timestampNs, ExchangeEvent.ProtectiveStopEnded stop) {
        forget(sql, stop.accountId(), stop.orderId());
        // An expiry ends the position too, but a quarter or year passes it on.
        boolean leavesPosition = stop.reason() == CancelReason.EXPIRED
                ? instrument(stop.instrumentId())
                        .filter(expired -> expired.spec.quarter() != null || expired.spec.year() != null)
                        .isPresent()
                : stop.reason() != CancelReason.REDUCE_ONLY;
        if (leavesPosition && OrderFlow.isUnasked(stop.reason())) {
            remember(sql, stop.accountId(), stop.orderId(), stop.instrumentId(), Concern.PROTECTION_LOST, timestampNs);
            Notice notice = notice(
                    Notice.Topic.PROTECTION_LOST,
                    stop.instrumentId(),
                    stop.reason().name());
            add(sql, stop.accountId(), stop.orderId(), timestampNs, notice);
        }
    }

    private static void remember(
            Transaction sql, int accountId, long orderId, int instrumentId, Concern concern, long timestampNs) {
        sql.update(
                "INSERT INTO failed_stop VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                accountId,
                orderId,
                instrumentId,
                concern.name(),
                TimeUnit.NANOSECONDS.toMillis(timestampNs));
    }

    private static void forget(Transaction sql, int accountId, long orderId) {
        sql.update("DELETE FROM failed_stop WHERE account = ? AND order_id = ?", accountId, orderId);
    }

    /** A store that catches up may meet an instrument that the venue has since removed. */
    private Optional<InstrumentView> instrument(int instrumentId) {
        return context.runtime().venue().listings().byId(instrumentId);
    }

    private Notice notice(Notice.Topic topic, int instrumentId, String state) {
        return Notice.of(topic)
                .about(instrument(instrumentId)
                        .map(instrument -> instrument.spec.symbol())
                        .orElse(Integer.toString(instrumentId)))
                .inState(state);
    }

    /** A maker's flood is thinned to one notice a day for each reason. Each topic counts apart, so that orders hide no lost stop. */
    private void add(Transaction sql, int accountId, long orderId, long timestampNs, Notice notice) {
        String topic = notice.kind().name();
        long day = TimeUnit.NANOSECONDS.toDays(timestampNs);
        long today = sql.number(
                "SELECT COUNT(*) FROM notification WHERE account = ? AND time_ms >= ? AND name LIKE ?",
                accountId,
                TimeUnit.DAYS.toMillis(day),
                "exchange % " + topic + " %");
        String which = today < MAX_NOTICES_A_DAY ? Long.toString(orderId) : "day " + day;
        sink.add(sql, accountId, topic + " " + notice.state().orElseThrow() + " " + which, timestampNs, notice);
    }

    /** The failed stops of the account's open positions. Each was due when it failed. */
    static Stream<Attention> attention(Transaction sql, VenueMirror venue, AccountView account, long nowMs) {
        return sql
                .query(
                        "SELECT concern, order_id, instrument, since_ms FROM failed_stop WHERE account = ? ORDER BY order_id",
                        row -> {
                            Concern concern = Concern.valueOf(row.getString(1));
                            Optional<Long> orderId = Optional.of(row.getLong(2));
                            long sinceS = venueTimeS(venue, row.getLong(4));
                            long leftS = sinceS - venueTimeS(venue, nowMs);
                            return venue.listings()
                                    .byId(row.getInt(3))
                                    .filter(held -> account.position(held).lots() != 0)
                                    .map(held -> held.product.spec.currency().name())
                                    .map(currency ->
                                            new Attention(concern, orderId, currency, Optional.empty(), sinceS, leftS));
                        },
                        account.accountId)
                .stream()
                .flatMap(Optional::stream);
    }

    private static long venueTimeS(VenueMirror venue, long logMs) {
        return TimeUnit.NANOSECONDS.toSeconds(venue.venue().venueTimeNs(TimeUnit.MILLISECONDS.toNanos(logMs)));
    }

    static int prune(Transaction sql, long nowMs) {
        return sql.update(
                "DELETE FROM failed_stop WHERE concern = ? AND since_ms < ?",
                Concern.PROTECTION_LOST.name(),
                nowMs - LOST_KEPT_MS);
    }
}
