package org.calx.gateway.rpc;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.calx.gateway.shape.DayPace;
import tools.jackson.databind.node.ObjectNode;

/** The clock of a demonstration in its traders' hands; another venue has no such method. */
final class DayPaceMethods {
    private final DayPace pace;

    DayPaceMethods(DayPace pace) {
        this.pace = pace;
    }

    void register(MethodRegistry methods) {
        methods.bind("private/calx.set_demo_clock", this::set);
    }

    private CompletionStage<ObjectNode> set(Call call) {
        Params params = call.params();
        Optional<Long> dayMs = params.optionalWhole("day_ms");
        if (dayMs.isPresent() && (dayMs.get() < DayPace.MIN_DAY_MS || dayMs.get() > DayPace.MAX_DAY_MS)) {
            throw RpcException.invalid(
                    "day_ms", "must be from %d to %d milliseconds".formatted(DayPace.MIN_DAY_MS, DayPace.MAX_DAY_MS));
        }
        boolean paused = params.flag("paused", pace.isPaused());
        boolean skips = params.flag("skip_to_expiry", false);
        if (skips && paused && params.has("paused")) {
            throw RpcException.invalid("skip_to_expiry", "cannot be asked for together with a pause");
        }
        dayMs.ifPresent(pace::setDayMs);
        if (params.has("paused")) {
            pace.setPaused(paused);
        }
        if (skips) {
            pace.skipToExpiry();
        }
        return CompletableFuture.completedFuture(pace.shape());
    }
}
