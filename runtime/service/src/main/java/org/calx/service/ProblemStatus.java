package org.calx.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.calx.api.internal.env.Waits;
import org.calx.app.ops.Metrics;

/** How {@code /status} shows a service's problems. */
final class ProblemStatus {
    private static final int MAX_SHOWN_PROBLEMS = 10;
    private static final long TIMEOUT_SECONDS = 2;

    private ProblemStatus() {}

    /** Asks on the service's thread, and fails if that is too busy to answer soon. */
    static <T> CompletableFuture<T> ask(Executor serviceThread, Supplier<T> question) {
        return Waits.orTimeout(
                CompletableFuture.completedFuture(question).thenApplyAsync(Supplier::get, serviceThread),
                TIMEOUT_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Adds the number of problems, which keeps its last value while the service's thread is busy. */
    static void measure(ServiceRuntime runtime, Metrics metrics) {
        AtomicInteger count = new AtomicInteger();
        metrics.gauge("calx.service.problems", "Problems that need an operator", () -> ask(runtime, runtime::problems)
                .thenAccept(problems -> count.set(problems.size()))
                .handle((_, _) -> count.get())
                .join());
    }

    /** Lists all under {@code openProblems}, and appends the first ones' texts to {@code problem}. */
    static void add(Map<String, Object> status, List<Problem> problems) {
        if (!problems.isEmpty()) {
            status.put("openProblems", problems);
            String text = problems.stream()
                    .limit(MAX_SHOWN_PROBLEMS)
                    .map(Problem::text)
                    .collect(Collectors.joining("; "));
            status.merge("problem", text, (own, typed) -> own + "; " + typed);
        }
    }

    /** A working service's own problems, the stored ones, and one for its open items. */
    static List<Problem> all(ServiceRuntime runtime, Service service) {
        List<Problem> problems = new ArrayList<>(service.problems());
        if (runtime.hasStore()) {
            problems.addAll(runtime.transact(StoredProblems::all));
            runtime.recovery()
                    .problem()
                    .ifPresent(text -> problems.addFirst(new Problem(Problem.Kind.DECISION_NEEDED, text)));
        }
        return problems;
    }
}
