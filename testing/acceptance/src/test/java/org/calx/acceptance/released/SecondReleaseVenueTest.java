package org.calx.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.app.Main;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.StoppedNode;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The venue that the second release left when it was killed opens whole, is upgraded, and trades on. */
class SecondReleaseVenueTest extends StoredVenueBase {
    private static final int OPERATOR = 1;
    private static final int BOB = 12;
    private static final int CAROL = 13;
    private static final int DESK = 14;
    private static final int ERIN = 16;
    private static final int FRED = 17;
    private static final int DECEMBER = 1;
    private static final int JANUARY = 2;
    private static final int SPREAD = 3;
    private static final int CALL = 4;
    private static final int PUT = 5;

    SecondReleaseVenueTest() {
        super("/released/34e5a624/");
    }

    @Test
    void exportsWhatTheReleaseExported(@TempDir Path out) throws IOException {
        assertThat(Main.execute("export", "--dir", folder.toString(), "--out", out.toString()))
                .isZero();
        for (String table : List.of("orders.csv", "positions.csv", "balances.csv")) {
            assertThat(Files.readAllLines(out.resolve(table))).as(table).isEqualTo(lines(table));
        }
    }

    /** The expected positions are those of {@code positions.csv} plus the fills of every stored order. */
    @Test
    void everyStoredOrderFillsAndTheDeliveryContinuesAfterAnUpgrade() {
        String digest = upgradeAndTrade();

        List<Row> rows = new ArrayList<>();
        try (StoppedNode node = StoppedNode.open(folder)) {
            assertThat(text(node.tellState((sequence, time, last, event) -> rows.add(Row.of(event)))))
                    .isEqualTo(digest);
            assertThat(text(node.stateFromLog())).as("from the whole log").isEqualTo(digest);
        }
        assertThat(values(rows, "ImageOrder")).isEmpty();
        assertThat(values(rows, "OrderWaiting")).isEmpty();
        assertThat(values(rows, "PositionChanged"))
                .map(row -> List.of(row.get("accountId"), row.get("instrumentId"), row.get("positionLots")))
                .filteredOn(position -> !"0".equals(position.getLast()))
                .containsExactlyInAnyOrder(
                        position(BOB, DECEMBER, -7 - 1),
                        position(BOB, JANUARY, 2),
                        position(CAROL, DECEMBER, 1 + 5),
                        position(CAROL, CALL, 3),
                        position(DESK, CALL, -3),
                        position(DESK, PUT, -4),
                        position(ERIN, PUT, 4),
                        position(FRED, DECEMBER, 2),
                        position(FRED, JANUARY, 1 - 1 - 2));
        assertThat(values(rows, "DeliveryChanged")).singleElement().satisfies(delivery -> assertThat(delivery)
                .containsEntry("deliveredGpuHours", "" + 3 * 8));
        assertThat(values(rows, "AccountAssigned")).hasSize(2).allMatch(account -> "11"
                .equals(account.get("memberAccountId")));
    }

    /** Returns the digest of the node's last state. */
    private String upgradeAndTrade() {
        try (ClusterNode node = ClusterNode.start(ClusterNodeConfig.single(folder))) {
            try (ExchangeClient client = connect(node, OPERATOR, null)) {
                for (int version = node.state().protocolVersion() + 1;
                        version <= ProtocolVersion.newest().number();
                        version++) {
                    accepted(client, client.setProtocolVersion(version));
                }
                accepted(client, client.submitOrder(OrderRequest.limit(ERIN, JANUARY, Side.BUY, 250, 1)));
                accepted(client, client.submitOrder(OrderRequest.limit(ERIN, PUT, Side.BUY, 22, 4)));
                accepted(client, client.submitOrder(OrderRequest.limit(FRED, SPREAD, Side.BUY, 8, 2)));
                // This trade triggers the client's stop, which sells its five lots to the rest of Carol's bid.
                accepted(client, client.submitOrder(OrderRequest.limit(BOB, DECEMBER, Side.SELL, 245, 1)));
                accepted(client, client.meterDelivery(1, 2, 8));
            }
            assertThat(node.state().protocolVersion())
                    .isEqualTo(ProtocolVersion.newest().number());
            return text(node.state());
        }
    }

    private static void accepted(ExchangeClient client, CompletableFuture<CommandOutcome> command) {
        assertThat(await(client, command).reason()).isEqualTo(RejectReason.NONE);
    }

    private static List<String> position(int accountId, int instrumentId, int lots) {
        return List.of("" + accountId, "" + instrumentId, "" + lots);
    }
}
