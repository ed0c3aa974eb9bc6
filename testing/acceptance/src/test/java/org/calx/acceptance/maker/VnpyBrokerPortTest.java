package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.calx.api.client.OrderRequest;
import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.ChildReport.Status;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;
import org.calx.model.Side;
import org.calx.protocols.venue.VnpyVenues;
import org.calx.testkit.gateway.GatewayVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker's port through the sidecar, at a venue whose book has 10 to 14 lots at each of 2.51 to 2.55 and 2.49 to 2.45. */
@Tag("long")
class VnpyBrokerPortTest implements VenueListener {
    private final Map<Long, Status> statuses = new HashMap<>();
    private final List<VenueFill> fills = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private VenuePort port;
    private VenueBook book;
    private VenueState state;
    private int connections;

    @Test
    void tradesAndReconcilesAfterItsSidecarIsKilled(@TempDir Path folder) throws Exception {
        SidecarFiles.python(folder);
        try (GatewayVenue venue = new GatewayVenue()) {
            String text = "v { " + SidecarFiles.keys(folder, venue.gateway.port()) + ", rate-limit = 50, burst = 50 }";
            ConfigFile config = ConfigFile.readWithAnyKeys(Files.writeString(folder.resolve("v.conf"), text));
            try (VenuePort opened = new VnpyVenues().create(config, "v", folder.resolve("port"))) {
                port = opened;
                port.start(Set.of(GatewayVenue.SYMBOL, "NOT-LISTED"), this);
                until(() -> connections == 1 && book != null);
                assertThat(book.asks()).startsWith(new VenueBook.Level(2_510_000, 10));

                ChildOrder swept = send(1, Side.BUY, 25, 2_520_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
                ChildOrder resting = send(2, Side.BUY, 5, 2_500_000, ChildOrder.Type.LIMIT);
                send(3, Side.BUY, 5, 2_400_001, ChildOrder.Type.LIMIT);
                until(() -> statuses.equals(Map.of(1L, Status.DONE, 2L, Status.WORKING, 3L, Status.REJECTED)));
                assertThat(fills)
                        .extracting(fill -> fill.lots() + "@" + fill.priceMicros())
                        .containsExactlyInAnyOrder("10@2510000", "11@2520000");

                SidecarFiles.kill(folder);
                ChildOrder lost = send(4, Side.BUY, 1, 2_530_000, ChildOrder.Type.LIMIT);
                venue.done(venue.operator.submitOrder(
                        OrderRequest.limit(GatewayVenue.MAKER_ACCOUNT, 1, Side.SELL, 250, 2)));
                until(() -> connections == 2);
                port.reconcile(1, List.of(swept, resting, lost));
                until(() -> state != null || !others.isEmpty());
                assertThat(others).isEmpty();
                assertThat(state.orders())
                        .extracting(report -> report.childId() + " " + report.status() + " " + report.filledLots())
                        .containsExactly("1 DONE 21", "2 DONE 2");
                assertThat(state.fills()).containsAll(fills).hasSize(3);
                assertThat(state.account().positionLots()).containsEntry(GatewayVenue.SYMBOL, 23L);

                // It closes 23 lots and opens 7.
                fills.clear();
                send(5, Side.SELL, 30, 2_470_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
                until(() -> statuses.containsKey(5L) && statuses.get(5L) != Status.WORKING);
                assertThat(fills.stream().mapToLong(VenueFill::lots).sum()).isEqualTo(30);
            }
        }
    }

    private ChildOrder send(long id, Side side, long lots, long priceMicros, ChildOrder.Type type) {
        ChildOrder order = new ChildOrder(id, GatewayVenue.SYMBOL, side, lots, priceMicros, type, 0, 0, "", 0);
        port.send(order);
        return order;
    }

    private void until(BooleanSupplier condition) {
        PortCounter.until(
                () -> {
                    port.poll(0);
                    return 0;
                },
                condition);
    }

    @Override
    public void onConnected() {
        connections++;
    }

    @Override
    public void onDisconnected(String reason) {
        book = null;
    }

    @Override
    public void onBook(VenueBook levels) {
        book = levels;
    }

    @Override
    public void onGap(String symbol) {}

    @Override
    public void onTrade(String symbol, long priceMicros, long lots) {}

    @Override
    public void onMark(String symbol, long priceMicros) {}

    @Override
    public void onReport(ChildReport report) {
        statuses.put(report.childId(), report.status());
    }

    @Override
    public void onFill(VenueFill fill) {
        fills.add(fill);
    }

    @Override
    public void onCorrection(VenueCorrection correction) {
        others.add(correction.toString());
    }

    @Override
    public void onBreak(String subject, String text) {
        others.add(subject + " " + text);
    }

    @Override
    public void onQuote(long requestId, String quoteId, long priceMicros, long lots) {}

    @Override
    public void onReconciled(long requestId, VenueState answer) {
        state = answer;
    }
}
