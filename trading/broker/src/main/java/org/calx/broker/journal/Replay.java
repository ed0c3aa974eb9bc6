package org.calx.broker.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Broker;
import org.calx.broker.core.Costs;
import org.calx.broker.core.Reports;
import org.calx.broker.evidence.Decision;

/**
 * What one journal file gives when it is run again. Every decision came out as it was stored.
 *
 * @param orders the details of the orders that were asked for, with all their decisions
 */
public record Replay(
        String file,
        long inputs,
        long decisions,
        List<Costs.OfClient> clients,
        List<Costs.OfVenue> venues,
        List<Reports.OrderDetail> orders) {

    /** @throws IllegalStateException at the first decision that differs */
    public static Replay of(Path file, Predicate<OrderView> wanted) throws IOException {
        Broker broker = new Broker();
        Map<Long, List<Decision>> kept = new HashMap<>();
        long[] counts = new long[2];
        new JournalReader(file).read(entry -> {
            entry.replay(broker);
            counts[0]++;
            counts[1] += entry.decisions().size();
            for (Decision decision : entry.decisions()) {
                if (wanted.test(broker.reports().order(decision.orderId()))) {
                    kept.computeIfAbsent(decision.orderId(), _ -> new ArrayList<>())
                            .add(decision);
                }
            }
        });
        Reports reports = broker.reports();
        List<Reports.OrderDetail> orders = reports.orders(ClientPort.ALL_CLIENTS, Integer.MAX_VALUE).reversed().stream()
                .filter(wanted)
                .map(order -> reports.detail(order.client(), order.clientOrderId()))
                .map(detail -> new Reports.OrderDetail(
                        detail.order(),
                        detail.children(),
                        kept.getOrDefault(detail.order().orderId(), detail.decisions()),
                        detail.costs()))
                .toList();
        return new Replay(
                file.getFileName().toString(),
                counts[0],
                counts[1],
                reports.costs().byClient(),
                reports.costs().byVenue(),
                orders);
    }
}
