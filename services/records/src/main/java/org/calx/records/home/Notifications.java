package org.calx.records.home;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.calx.service.ServiceMethods;
import org.calx.service.account.Notice;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/** The table of what each account was notified of. A name stands for one cause, so a repeat of the cause adds nothing. */
final class Notifications {
    private static final long KEPT_MS = Duration.ofDays(90).toMillis();

    record Stored(long id, int accountId, String name, long timeMs, Notice notice) {}

    enum DeliveryState {
        PENDING,
        SENT,
        FAILED,
        SKIPPED
    }

    record DeliveryView(
            @Field("The target.") long targetId,
            @Field("How it is reached.") Target.Channel channel,
            @Field("How far it is.") DeliveryState state,
            @Field("How often it was tried.") int attempts,

            @Field("Why the last attempt failed, or why none is made.")
            Optional<String> error) {}

    record NotificationView(
            @Field("Its number.") long notificationId,

            @Field(value = "The log time of its cause.", unit = "ms")
            long timeMs,

            @JsonUnwrapped Notice notice,

            @Field("One for each target that it is meant for.")
            List<DeliveryView> deliveries) {}

    record GetNotifications(
            @Field(value = "Max items.", min = 1, max = 200, byDefault = "50")
            int count,

            @Field(value = "From the previous page.", max = 18)
            Optional<String> continuation) {}

    record NotificationPage(
            @Field("Newest first.") List<NotificationView> notifications,
            @Field("Absent on the last page.") Optional<String> continuation) {}

    private Notifications() {}

    static void declare(ServiceMethods<Transaction> methods) {
        NotificationView example = new NotificationView(
                5,
                1_798_761_600_000L,
                Notice.of(Notice.Topic.JOB_ENDED).about(7).inState("succeeded"),
                List.of(new DeliveryView(3, Target.Channel.EMAIL, DeliveryState.SENT, 1, Optional.empty())));
        methods.stored(
                ServiceMethods.query(
                        "get_notifications",
                        Access.READ,
                        "Pages through the last 90 days' notifications.",
                        new GetNotifications(50, Optional.empty()),
                        new NotificationPage(List.of(example), Optional.empty())),
                Notifications::page);
    }

    /** @return its id; empty if the name is known */
    static Optional<Long> add(Transaction sql, int accountId, String name, long timeMs, Notice notice) {
        long id = sql.nextId("notification");
        int added = sql.update(
                "INSERT INTO notification VALUES (?, ?, ?, ?, ?, FALSE) ON CONFLICT DO NOTHING",
                id,
                accountId,
                name,
                timeMs,
                ApiJson.MAPPER.writeValueAsString(notice));
        return Optional.of(id).filter(_ -> added > 0);
    }

    /** @param condition SQL after {@code WHERE} */
    static List<Stored> select(Transaction sql, String condition, Object... arguments) {
        return sql.query(
                "SELECT id, account, name, time_ms, body FROM notification WHERE " + condition,
                row -> new Stored(
                        row.getLong(1),
                        row.getInt(2),
                        row.getString(3),
                        row.getLong(4),
                        ApiJson.MAPPER.readValue(row.getString(5), Notice.class)),
                arguments);
    }

    private static NotificationPage page(Transaction sql, Caller caller, GetNotifications query) {
        if (!query.continuation().orElse("0").matches("[0-9]+")) {
            throw ApiException.invalid("continuation", "must be the value from the previous page");
        }
        List<Stored> found = select(
                sql,
                "account = ? AND id < ? ORDER BY id DESC LIMIT ?",
                caller.accountId(),
                query.continuation().map(Long::parseLong).orElse(Long.MAX_VALUE),
                query.count() + 1);
        List<Stored> shown = found.subList(0, Math.min(found.size(), query.count()));
        return new NotificationPage(
                shown.stream()
                        .map(each -> new NotificationView(
                                each.id(), each.timeMs(), each.notice(), deliveries(sql, each.id())))
                        .toList(),
                found.size() > shown.size() ? Optional.of("" + shown.getLast().id()) : Optional.empty());
    }

    private static List<DeliveryView> deliveries(Transaction sql, long id) {
        return sql.query(
                "SELECT target, channel, state, attempts, error FROM delivery WHERE notification = ? ORDER BY target",
                row -> new DeliveryView(
                        row.getLong(1),
                        Target.Channel.valueOf(row.getString(2)),
                        DeliveryState.valueOf(row.getString(3)),
                        row.getInt(4),
                        Optional.ofNullable(row.getString(5))),
                id);
    }

    static int prune(Transaction sql, long nowMs) {
        return delete(sql, "time_ms < ?", nowMs - KEPT_MS);
    }

    static int erase(Transaction sql, int accountId) {
        return delete(sql, "account = ?", accountId);
    }

    private static int delete(Transaction sql, String condition, Object argument) {
        sql.update(
                "DELETE FROM delivery WHERE notification IN (SELECT id FROM notification WHERE " + condition + ")",
                argument);
        return sql.update("DELETE FROM notification WHERE " + condition, argument);
    }
}
