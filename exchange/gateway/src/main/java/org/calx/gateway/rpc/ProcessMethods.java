package org.calx.gateway.rpc;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.ProcessState;
import org.calx.gateway.shape.ProcessState.Report;
import org.calx.view.Accounts;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How the processes of the venue do, for those who run it. */
final class ProcessMethods {
    private final RpcContext context;

    ProcessMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind(
                "private/calx.get_processes",
                // Others are asked over the network.
                call -> CompletableFuture.supplyAsync(
                        () -> shape(context.processes().get()), Thread::startVirtualThread));
        methods.bind("private/calx.get_readiness", _ -> context.loop()
                .ask(() -> context.notes().checkReadiness(context.mirror()))
                .thenApplyAsync(Supplier::get, Thread::startVirtualThread));
        methods.bind("private/calx.get_house_balances", _ -> context.read(this::houseBalances));
    }

    private ArrayNode houseBalances() {
        Accounts accounts = context.mirror().accounts();
        ArrayNode list = Json.array();
        context.listings().products().stream()
                .map(product -> product.spec.currency())
                .distinct()
                .sorted()
                .forEach(currency -> list.addObject()
                        .put("currency", currency.name())
                        .put("fees", Json.micros(accounts.feesMicros(currency)))
                        .put("capital", Json.micros(accounts.houseCapitalMicros(currency)))
                        .put("bank", Json.micros(accounts.bankMicros(currency))));
        return list;
    }

    /** Each against the one that has come furthest; what does not answer has no state, and nothing is measured against it. */
    static ArrayNode shape(List<ProcessState> processes) {
        Optional<Long> committed = furthest(processes, Report::committedBytes);
        Optional<Long> events = furthest(processes, Report::lastEventSequence);
        ArrayNode list = Json.array();
        for (ProcessState process : processes) {
            ObjectNode json =
                    list.addObject().put("name", process.name()).put("kind", process.isMember() ? "member" : "gateway");
            json.put("state", process.report().map(ProcessMethods::state).orElse("unknown"));
            process.report().ifPresent(report -> {
                if (process.isMember()) {
                    json.put("behind_bytes", committed.orElseThrow() - report.committedBytes() + report.behindBytes());
                } else {
                    json.put("connections", report.connections());
                    json.put(
                            "behind_events",
                            events.map(last -> Math.max(0, last - report.lastEventSequence()))
                                    .orElse(null));
                }
            });
        }
        return list;
    }

    private static String state(Report report) {
        if (!report.ready()) {
            return "not_ready";
        }
        return report.leads() ? "leads" : "ready";
    }

    private static Optional<Long> furthest(List<ProcessState> processes, ToLongFunction<Report> position) {
        return processes.stream()
                .filter(ProcessState::isMember)
                .flatMap(process -> process.report().stream())
                .map(position::applyAsLong)
                .max(Long::compare);
    }
}
