package org.calx.grid.protocol.internal;

import java.util.Optional;
import org.calx.grid.protocol.Syncing;
import org.calx.service.method.Field;

/**
 * How agents and buyers use the relay. Both upgrade a {@code GET} with a ticket to a {@link RelayStream}. An agent keeps spare connections
 * open. The venue sends an {@link Order} on one, the agent answers with {@link #ACCEPTED} or ends it with a reason, and bytes follow.
 */
public final class RelayProtocol {
    /** The value of the header {@code Upgrade}. */
    public static final String UPGRADE = "calx-relay";

    /** Where agents connect, below the venue's address. */
    public static final String AGENT_PATH = "/relay/agent";

    /** Where buyers connect with the ticket of {@code open_ssh} or {@code open_port}. */
    public static final String STREAM_PATH = "/relay/stream";

    /** The one byte with which an agent accepts an order. */
    public static final int ACCEPTED = '+';

    /** The venue closes a spare connection after this time, so that a proxy or a firewall has not forgotten it when it is needed. */
    public static final int SPARE_LIFE_S = 25;

    private RelayProtocol() {}

    /** A TCP port in an attempt of a job. */
    public record JobPort(long leaseId, long jobId, int attempt, int port) {}

    /** What an agent connects a spare connection to: one of the two. */
    public record Order(Optional<JobPort> port, Optional<Syncing.Session> session) {}

    /** Asks for an agent's access to the relay. */
    public record GetAccess(
            @Field(value = "The cluster's secret.", max = 100)
            String secret) {}

    /** Access to the relay, which ends when the service restarts. */
    public record RelayAccess(
            @Field("The value of the header `Calx-Ticket` in requests below `/relay/`.")
            String ticket,

            @Field("The relay's own TCP port, for a venue without a proxy.")
            int port) {}
}
