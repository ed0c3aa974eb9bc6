package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.provider.Check;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.internal.network.PrivateNetwork;

/** A server's part in leases and jobs. Each {@code blocked} lists networks as CIDR, or is null if jobs have no internet access. */
interface ServerJobs {
    /** The max size of a piece of a file. */
    int PIECE_BYTES = 1 << 20;

    /** The inbox's name for a job's zipped folder. */
    String ZIP = "folder.zip";

    /** A server as a node, with the networks through which it can be reached. */
    record State(Engine.Node node, long diskMib, Set<String> features, List<String> networks) {}

    /** One node's run, and its output up to {@code logOffset}. Its end is an age, since the servers' clocks may differ. */
    record Part(Run run, long endedAgoS, boolean lacksContainer, byte[] log, long logOffset) {}

    /** A piece of an archive. Only the last has a {@code result}: the packer's exit code on a line, and its messages. */
    record Piece(byte[] bytes, String result) {}

    /** Fails if the server belongs to another head. */
    State state(String headId);

    List<Check> checks(List<String> blocked);

    void hold(Assignment lease, List<String> blocked);

    /** Stops the lease's jobs, and returns whether it is gone. */
    boolean release(long leaseId);

    /** Writes the first piece of a file in a job's inbox, or appends another. */
    void write(JobKey job, String path, boolean isFirst, byte[] bytes);

    /** As {@link Engine#submit}, but the job waits before the tenant's first command. It replaces any other job of the lease. */
    boolean start(JobOrder order, String image, PrivateNetwork network);

    /** Empty if the server has no such job. With {@code mayRun}, the job's wait ends. */
    Optional<Part> poll(JobKey job, boolean mayRun, long logOffset);

    /** The next piece from this connection's {@link Engine#packer}, which the first call starts. */
    Piece pack(JobKey job, List<String> arguments) throws IOException, InterruptedException;
}
