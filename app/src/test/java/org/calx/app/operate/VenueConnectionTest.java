package org.calx.app.operate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.EventFeed;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.Retention;
import org.calx.cluster.StorageLengths;
import org.calx.model.VenueLimits;
import org.calx.operations.manual.OperatorClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class VenueConnectionTest {
    private static final int FILE_BYTES = 64 << 10;
    private static final int COMMANDS = 3_000;

    /** The search for a trade to correct looks back in growing steps, the last of which may pass the oldest event. */
    @Test
    void aLookBeyondThePrunedEventsGetsAllThatAreLeft(@TempDir Path folder) {
        VenueAccess access = new VenueAccess(List.of(), "localhost", folder, 1, null);
        try (ClusterNode node = ClusterNode.start(ClusterNodeConfig.single(folder)
                        .withStorage(new StorageLengths(FILE_BYTES, FILE_BYTES, FILE_BYTES)));
                VenueConnection connection =
                        VenueConnection.opening(access, new VenueLimits(16, 16, 4_096, 1_000, 1_000, 4_096, 64))) {
            OperatorClient operator = connection.operator();
            for (int command = 0; command < COMMANDS; command++) {
                operator.send("a heartbeat", operator.client().heartbeat());
            }
            operator.finish();
            assertThat(node.takeSnapshot()).isTrue();
            assertThat(node.prune(new Retention(1, FILE_BYTES)).eventBytes()).isPositive();

            List<Long> sequences = new ArrayList<>();
            try (EventFeed feed = connection.recording(0)) {
                while (sequences.isEmpty()) {
                    feed.poll((sequence, _, _, _) -> sequences.add(sequence), 1);
                    Thread.yield();
                }
            }

            assertThat(sequences.getFirst())
                    .isGreaterThan(1)
                    .isEqualTo(AeronExchangeClient.firstRecordedEvent(node.endpoint(), Duration.ofMinutes(1)));
        }
    }
}
