package org.calx.records.home;

import org.calx.records.home.Notifications.DeliveryState;
import org.calx.service.store.Transaction;

/** Changes the state of a notification on its way to a target. A delivery that has ended stays as it is. */
record PendingDelivery(Transaction sql, long notificationId, long targetId) {
    /** Stores an attempt's outcome, and when to try again if it stays pending. */
    void onAttempt(DeliveryState state, String error, long retryMs) {
        sql.update(
                "UPDATE delivery SET state = ?, error = ?, due_ms = ? WHERE notification = ? AND target = ? AND state = 'PENDING'",
                state.name(),
                error,
                retryMs,
                notificationId,
                targetId);
    }

    /** Stores the report of the mail queue, which retries by itself. */
    void onMailResult(DeliveryState state, String error, int attempts) {
        sql.update(
                "UPDATE delivery SET state = ?, error = ?, attempts = ? WHERE notification = ? AND target = ? AND state = 'PENDING'",
                state.name(),
                error,
                attempts,
                notificationId,
                targetId);
    }

    /** Gives up what is on its way to a removed target. */
    static void skipAll(Transaction sql, long targetId) {
        sql.update(
                "UPDATE delivery SET state = 'SKIPPED', error = 'the target was removed' WHERE target = ? AND state = 'PENDING'",
                targetId);
    }

    /** Holds back what is on its way to a target that has asked for a pause. */
    static void postponeAll(Transaction sql, long targetId, long untilMs) {
        sql.update(
                "UPDATE delivery SET due_ms = ? WHERE target = ? AND state = 'PENDING' AND due_ms < ?",
                untilMs,
                targetId,
                untilMs);
    }
}
