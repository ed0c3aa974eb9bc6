package org.calx.grid.protocol.internal;

import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/**
 * The state of each GPU. It explains a node's heartbeat and its leases' faults, which alone decide sales and bills. So agents and venues
 * that lack these messages work with those that have them.
 */
public final class GpuHealth {
    /** Max GPUs in one {@link ReportGpus}; this many with a fault each fit a gateway message. */
    public static final int MAX_GPUS_PER_CALL = 64;

    /** Max characters of a cause or a remedy. */
    public static final int MAX_TEXT_CHARS = 200;

    private GpuHealth() {}

    /** What a GPU is good for, best first. */
    public enum GpuState {
        /** No fault is known. */
        READY,
        /** Its work goes on and is billed, and its node gets no new leases. */
        WITHHELD,
        /** The lease that has it is not billed, and its node gets no new leases. */
        UNUSABLE
    }

    /** When a GPU returns to service by itself. */
    public enum GpuRecovery {
        /** As soon as its readings are normal. */
        WHEN_NORMAL,
        /** Once the cause has gone and CUDA starts. */
        AFTER_PROBE,
        /** Once it is reset or its machine has restarted, and CUDA starts. */
        AFTER_RESET
    }

    /** Whether the agent has seen CUDA start in a container. */
    public enum CudaCheck {
        PASSED,
        UNKNOWN
    }

    /** Why a GPU is not ready. */
    public record GpuProblem(
            @Field(value = "A stable name, such as `fabric` or `xid_79`.", max = 40)
            String code,

            @Field(value = "What the agent has found.", max = MAX_TEXT_CHARS)
            String cause,

            @Field(value = "What the provider should do.", max = MAX_TEXT_CHARS)
            String remedy,

            @Field("When the GPU returns to service by itself.")
            GpuRecovery recovery) {}

    /** One GPU now. */
    public record GpuStatus(
            @Field(value = "Its PCI address, or `all` if the node's tools name none.", max = 20)
            String gpu,

            @Field("Its state.") GpuState state,
            @Field("Its worst problem, unless it is ready.") Optional<GpuProblem> problem) {}

    /** The GPUs of one node. */
    public record NodeGpus(
            @Field(value = "The node's name.", max = 100) String node,

            @Field("Whether CUDA has started on all its GPUs.")
            CudaCheck cudaCheck,

            @Field(value = "Its GPUs.", max = MAX_GPUS_PER_CALL)
            List<GpuStatus> gpus) {}

    /** States the GPUs of registered nodes. */
    public record ReportGpus(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The nodes.", max = MAX_GPUS_PER_CALL)
            List<NodeGpus> nodes) {}
}
