package org.calx.grid.relay;

import java.util.Optional;
import org.calx.grid.protocol.internal.RelayProtocol.JobPort;
import org.calx.grid.protocol.internal.RelayProtocol.Order;

/** A running attempt of a job, and the agent that reaches it: that of a cluster, or one of its servers. */
public record Target(int accountId, long clusterId, long leaseId, long jobId, int attempt) {
    Order order(int port) {
        return new Order(Optional.of(new JobPort(leaseId, jobId, attempt, port)), Optional.empty());
    }
}
