package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.HostedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A venue's only node stops and starts again in the process of its readers. */
@Timeout(180)
class HostedRestartTest {
    private static final int OPERATOR = 1;
    private static final int ORDERS_ABOVE_A_MEBIBYTE = 9_000;
    private static final int READERS = 6;

    private final List<MemberAddress> members = List.of(new MemberAddress("localhost", ThreeMembers.freePort()));
    private final EventTape all = new EventTape(0);

    @TempDir
    Path folder;

    @Test
    void aStopAfterManyOrdersTakesASnapshotAndReadersThenBeginAtAnyEvent() {
        long seed = Long.getLong("calx.seed", System.nanoTime());
        System.out.println("seed " + seed);
        try (HostedNode host = HostedNode.declare(members.getFirst());
                ClusterNode node = start();
                ExchangeClient client = AeronExchangeClient.connect(host.endpoint(), OPERATOR, 1, 0)) {
            client.addReader(all);
            TradingDay day = new TradingDay(client, seed);
            day.open();
            node.prepareStop();
            assertThat(node.status().snapshots()).as("with a short log").isZero();

            day.trade(ORDERS_ABOVE_A_MEBIBYTE);
            node.prepareStop();
            assertThat(node.status().snapshots()).isOne();
            readFromRandomEvents(host, new Random(seed));
        }
        try (HostedNode host = HostedNode.declare(members.getFirst());
                ClusterNode _ = start()) {
            assertThat(AeronExchangeClient.lastRecordedEvent(host.endpoint(), Duration.ofSeconds(60)))
                    .isGreaterThanOrEqualTo(all.lastSequence());
            readFromRandomEvents(host, new Random(seed + 1));
        }
    }

    private ClusterNode start() {
        return ClusterNode.start(
                ClusterNodeConfig.single(folder).withMembers(0, members).withSnapshotInterval(Duration.ofDays(1)));
    }

    private void readFromRandomEvents(HostedNode host, Random random) {
        int count = all.lines.size();
        for (int after : random.ints(READERS, 0, count).toArray()) {
            try (EventFeed feed = AeronExchangeClient.feed(host.endpoint(), after)) {
                List<String> read = new EventTape(after).readTo(feed, count).lines;
                assertThat(read.subList(0, count - after)).isEqualTo(all.lines.subList(after, count));
            }
        }
    }
}
