package org.calx.lab.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.RejectReason;
import org.calx.operations.day.DayListener;
import org.calx.operations.day.DayStep;

/** Sends the steps that are due beside a venue's own day runner, such as fixings and marks, and the next ones when all are answered. */
final class StepFeed {

    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private record Sent(DayStep step, CompletableFuture<CommandOutcome> outcome) {}

    private final ExchangeClient client;
    private final Supplier<List<DayStep>> due;
    private final DayListener listener;
    private final List<Sent> sent = new ArrayList<>();
    private RejectReason rejection = RejectReason.NONE;
    private boolean isReported;
    private Long nextCheckNs;

    StepFeed(ExchangeClient client, Supplier<List<DayStep>> due, DayListener listener) {
        this.client = client;
        this.due = due;
        this.listener = listener;
    }

    /** @return work done */
    int doWork(long nowNs) {
        if (!sent.isEmpty()) {
            return sent.stream().allMatch(each -> each.outcome().isDone()) ? takeAnswers(nowNs) : 0;
        }
        if (nextCheckNs != null && nowNs - nextCheckNs < 0) {
            return 0;
        }
        nextCheckNs = nowNs + CHECK_NS;
        due.get().forEach(step -> sent.add(new Sent(step, step.command().send(client))));
        if (sent.isEmpty()) {
            rejection = RejectReason.NONE;
        }
        return sent.size();
    }

    /** A first rejection is not reported: the day runner may just have moved the market on, and then the step is no longer due. */
    private int takeAnswers(long nowNs) {
        RejectReason before = rejection;
        rejection = RejectReason.NONE;
        for (Sent each : sent) {
            RejectReason reason = each.outcome().join().reason();
            if (reason != RejectReason.NONE && rejection == RejectReason.NONE) {
                rejection = reason;
                if (reason == before && !isReported) {
                    listener.onRefused(each.step(), reason);
                    isReported = true;
                }
            }
        }
        isReported &= rejection != RejectReason.NONE;
        nextCheckNs = isReported ? nowNs + RETRY_NS : nowNs;
        int answered = sent.size();
        sent.clear();
        return answered;
    }
}
