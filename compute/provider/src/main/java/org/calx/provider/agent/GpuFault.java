package org.calx.provider.agent;

import java.util.Set;
import org.calx.grid.protocol.internal.GpuHealth.GpuProblem;
import org.calx.grid.protocol.internal.GpuHealth.GpuRecovery;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;

/**
 * One problem of one GPU, with the rules for its state and its end. It is part of the journal.
 *
 * @param gpu its PCI address, or {@link #ALL}
 * @param sinceS when it was first seen
 * @param awaitsProbe whether no reading shows it, so that only a start of CUDA is missing for its end
 */
record GpuFault(String gpu, GpuProblem problem, long sinceS, boolean awaitsProbe) {
    /** Stands for the GPUs of a node whose tools have never named them. */
    static final String ALL = "all";

    static final String CUDA = "cuda";
    static final String UNCLEARED = "uncleared";
    static final String XID = "xid_";

    /** The hardware at least halves the clock in a slowdown. A short one is not worth moving the work. */
    private static final long MAX_SLOWDOWN_S = 300;

    private static final Set<String> SLOWDOWNS = Set.of("hw_slowdown", "hw_thermal_slowdown", "hw_power_brake");

    /** NVIDIA lets programs go on while a row of memory waits for its repair. */
    private static final Set<String> HARMLESS_TO_WORK = Set.of("remap_pending", UNCLEARED);

    private static final Set<String> NEED_RESET =
            Set.of("remap_pending", "reset_required", "recovery_action", "ecc_uncorrected", UNCLEARED);

    /** Adds the rule of recovery to a finding. */
    static GpuProblem problem(String code, String cause, String remedy) {
        GpuRecovery recovery = GpuRecovery.AFTER_PROBE;
        if (SLOWDOWNS.contains(code)) {
            recovery = GpuRecovery.WHEN_NORMAL;
        } else if (code.startsWith(XID) || NEED_RESET.contains(code)) {
            recovery = GpuRecovery.AFTER_RESET;
        }
        return new GpuProblem(code, NodeWatch.brief(cause), remedy, recovery);
    }

    GpuState state(long nowS) {
        boolean isBrief = SLOWDOWNS.contains(problem.code()) && nowS - sinceS < MAX_SLOWDOWN_S;
        return isBrief || HARMLESS_TO_WORK.contains(problem.code()) ? GpuState.WITHHELD : GpuState.UNUSABLE;
    }

    /** Whether it comes from the kernel's log. */
    boolean hasXid() {
        return problem.code().startsWith(XID);
    }

    GpuFault awaitingProbe(boolean isAwaiting) {
        return new GpuFault(gpu, problem, sinceS, isAwaiting);
    }

    boolean matches(GpuFault other) {
        return gpu.equals(other.gpu) && problem.code().equals(other.problem.code());
    }
}
