package org.calx.provider.engine.local;

import java.util.Optional;

/** A kernel that runs one job. The host sees none of that job's processes. */
sealed interface TenantKernel permits Gvisor, VirtualMachine {
    /** The kernel of a run, unless that uses the host's. */
    static Optional<TenantKernel> of(LocalRun run) {
        return Gvisor.of(run).map(TenantKernel.class::cast).or(() -> VirtualMachine.of(run));
    }

    /** A word in the command line of its process on the host. */
    String name();

    /** How many processes the job has. */
    int processes();

    /** Sends SIGTERM to all the job's processes. */
    void terminate();

    /** Kills what is left of it on the host. */
    void destroy();
}
