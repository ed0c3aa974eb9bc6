package org.calx.grid.protocol.internal;

import java.util.List;
import java.util.Optional;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Digests;
import org.calx.service.method.Field;
import org.jspecify.annotations.NullMarked;

/** The messages of a server: an agent that has one node of a cluster, whose other nodes have agents of their own. */
@NullMarked
public final class Clustering {
    /** The engine of such a cluster. */
    public static final String ENGINE = "servers";

    /** Its interconnect until that is measured. */
    public static final String UNMEASURED = "ethernet";

    /** A job's private network has an address for this many nodes. */
    public static final int MAX_SERVERS = 250;

    private Clustering() {}

    /** Joins a server to the account's cluster of this name. The first creates it. */
    public record JoinServer(
            @Field("As for `agent_join`. The token then works for other servers too, but only with this name.")
            Enrolment.Join join,

            @Field(value = "The server's private IPv4 address, which names its node, and its port.", max = 21)
            String address,

            @Field(value = "Its public networks as CIDR, which the jobs of all servers must not reach.", max = 64)
            List<String> networks) {}

    /** A server's {@link Syncing.Sync}. */
    public record SyncServer(
            @Field("As for `agent_sync`.") Syncing.Sync sync,

            @Field(value = "The rate of one TCP stream to the peer that was named.", unit = "bit/s", min = 1)
            Optional<Long> bitsPerS) {}

    /** The answer to {@link SyncServer}. */
    public record ServerSynced(
            @Field("As from `agent_sync`, with only the server's own part of each lease.")
            Syncing.Synced synced,

            @Field("The plan's jobs that also run on other servers; empty without a plan.")
            List<Gang> gangs,

            @Field("The public networks of all servers.") List<String> networks,

            @Field("The address of a server to measure the network with, until that is done.")
            Optional<String> peer) {}

    /** The servers of one attempt. Rank 0's agent reports the job, and sends the files of all ranks. */
    public record Gang(
            @Field("The job's number.") long jobId,
            @Field("The servers' addresses, by rank.") List<String> servers,

            @Field("Signs the calls between their agents. Each attempt has another.")
            String key) {}

    /** The token with which the holder of a cluster's secret lets one server join. It takes the digests of both secrets. */
    public static String invitation(long clusterId, String clusterDigest, String serverDigest) {
        return clusterId + "-" + Digests.hex(clusterDigest + " invites " + serverDigest);
    }

    /** The name of the node at {@code ADDRESS:PORT}. */
    public static String nodeOf(String address) {
        return address.substring(0, address.indexOf(':'));
    }
}
