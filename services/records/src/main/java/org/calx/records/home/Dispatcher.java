package org.calx.records.home;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.records.home.Notifications.DeliveryState;
import org.calx.records.home.Notifications.Stored;
import org.calx.service.store.Transaction;

/**
 * Queues mail, and posts the webhooks that are due, off the service's thread and one at a time to each target. An attempt is stored
 * before it is made and its outcome after, so a crash in between repeats it, under the same message id.
 */
final class Dispatcher {
    static final String NOT_SENT = "the target is gone, or the venue does not send there";

    /** The wait after each failed attempt. They add up to a little more than a day. */
    private static final List<Duration> RETRIES = Stream.of(
                    "PT5S", "PT1M", "PT5M", "PT30M", "PT2H", "PT5H", "PT8H", "PT10H")
            .map(Duration::parse)
            .toList();

    private static final int MAX_RUNNING = 256;

    /** So that one account's slow webhooks delay no other's. */
    private static final int MAX_RUNNING_PER_ACCOUNT = 2;

    private final Context context;
    private final Webhooks webhooks;
    private final MailDeliveries mail;
    private final Map<Long, Attempt> running = new HashMap<>();
    private long dueMs;

    /** How an attempt has ended. @param error null if it has arrived @param isGone whether the target will never take anything */
    record Outcome(String error, boolean isGone, Duration pause) {
        static final Outcome SENT = new Outcome(null, false);

        Outcome(String error, boolean isGone) {
            this(error, isGone, Duration.ZERO);
        }
    }

    private record Due(long notificationId, long targetId, int accountId, int attempts) {}

    private record Attempt(Due due, CompletableFuture<Outcome> outcome) {}

    Dispatcher(Context context, MailDeliveries mail) {
        this.context = context;
        this.mail = mail;
        webhooks = new Webhooks(context.settings());
    }

    void wake() {
        dueMs = 0;
    }

    int doWork() {
        List<Attempt> ended = running.values().stream()
                .filter(attempt -> attempt.outcome().isDone())
                .toList();
        if (ended.isEmpty() && context.nowMs() < dueMs) {
            return 0;
        }
        return context.runtime().transact(sql -> {
            ended.forEach(
                    attempt -> finish(sql, attempt.due(), attempt.outcome().join()));
            long nowMs = context.nowMs();
            dueMs = sql.first(
                            "SELECT due_ms FROM delivery WHERE state = 'PENDING' AND due_ms > ? ORDER BY due_ms LIMIT 1",
                            row -> row.getLong(1),
                            nowMs)
                    .orElse(Long.MAX_VALUE);
            int queued = mail.handOver(sql);
            if (queued == MailDeliveries.BATCH) {
                wake();
            }
            List<Due> due = due(sql, nowMs);
            due.forEach(each -> start(sql, each));
            return ended.size() + queued + due.size();
        });
    }

    /** The most urgent and oldest of each webhook that is not busy, as many as its account and the venue have room for. */
    private List<Due> due(Transaction sql, long nowMs) {
        Map<Integer, Integer> taken = new HashMap<>();
        running.values().forEach(attempt -> taken.merge(attempt.due().accountId(), 1, Integer::sum));
        List<Due> candidates = sql.query(
                """
                SELECT notification, target, account, attempts FROM (
                    SELECT heads.*, ROW_NUMBER() OVER (PARTITION BY account ORDER BY attempts, is_urgent DESC, notification) AS turn
                    FROM (
                        SELECT d.notification, d.target, n.account, d.attempts, d.is_urgent,
                            ROW_NUMBER() OVER (PARTITION BY d.target ORDER BY d.is_urgent DESC, d.notification) AS place
                        FROM delivery d JOIN notification n ON n.id = d.notification
                        WHERE d.state = 'PENDING' AND d.due_ms <= ? AND d.channel = 'WEBHOOK') AS heads
                    WHERE place = 1) AS due
                WHERE turn <= ? ORDER BY turn, attempts, is_urgent DESC, notification LIMIT ?""",
                row -> new Due(row.getLong(1), row.getLong(2), row.getInt(3), row.getInt(4) + 1),
                nowMs,
                MAX_RUNNING_PER_ACCOUNT,
                2 * MAX_RUNNING);
        List<Due> chosen = new ArrayList<>();
        for (Due due : candidates) {
            if (running.size() + chosen.size() < MAX_RUNNING
                    && !running.containsKey(due.targetId())
                    && taken.merge(due.accountId(), 1, Integer::sum) <= MAX_RUNNING_PER_ACCOUNT) {
                chosen.add(due);
            }
        }
        return chosen;
    }

    private void start(Transaction sql, Due due) {
        Target target = Targets.find(sql, due.targetId())
                .filter(found -> found.state() != Target.TargetState.DISABLED
                        && context.settings().reaches(found.channel(), found.address()))
                .orElse(null);
        if (target == null) {
            store(sql, due, DeliveryState.SKIPPED, NOT_SENT);
            wake();
            return;
        }
        Stored notification =
                Notifications.select(sql, "id = ?", due.notificationId()).getFirst();
        sql.update(
                "UPDATE delivery SET attempts = ?, due_ms = ? WHERE notification = ? AND target = ?",
                due.attempts(),
                retryMs(due),
                due.notificationId(),
                due.targetId());
        sql.afterCommit(() -> running.put(
                target.id(),
                new Attempt(
                        due,
                        context.waking(CompletableFuture.supplyAsync(
                                        () -> webhooks.send(
                                                target,
                                                notification,
                                                context.clock().instant()),
                                        Thread::startVirtualThread)
                                .exceptionally(e -> new Outcome(
                                        "it cannot be sent: "
                                                + e.getCause().getClass().getSimpleName(),
                                        false))))));
    }

    private long retryMs(Due due) {
        return context.nowMs()
                + RETRIES.get(Math.min(due.attempts(), RETRIES.size()) - 1).toMillis();
    }

    private void finish(Transaction sql, Due due, Outcome outcome) {
        running.remove(due.targetId());
        String error = outcome.error();
        if (outcome.isGone()) {
            Targets.disable(sql, due.targetId());
        }
        boolean isLast = outcome.isGone() || due.attempts() > RETRIES.size();
        store(
                sql,
                due,
                error == null ? DeliveryState.SENT : isLast ? DeliveryState.FAILED : DeliveryState.PENDING,
                error);
        if (outcome.pause().isPositive()) {
            PendingDelivery.postponeAll(
                    sql, due.targetId(), context.nowMs() + outcome.pause().toMillis());
        }
    }

    private void store(Transaction sql, Due due, DeliveryState state, String error) {
        new PendingDelivery(sql, due.notificationId(), due.targetId()).onAttempt(state, error, retryMs(due));
    }
}
