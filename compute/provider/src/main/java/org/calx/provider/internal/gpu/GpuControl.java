package org.calx.provider.internal.gpu;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.calx.provider.engine.Engine;

/** What the agent can do to the NVIDIA GPUs of its own machine, which it names by PCI address. No method waits for the driver. */
public interface GpuControl {
    /** The GPUs that are rented out. */
    List<String> addresses();

    /** The leases that have a GPU. */
    Set<Long> holders(String gpu);

    /** Whether a tenant's process may have a GPU open. */
    boolean isInUse(String gpu);

    /** Starts to reset GPUs that are not in use, or else to overwrite their memory. */
    void clear(Collection<String> gpus);

    /** The GPUs that are being cleared now. */
    Set<String> clearing();

    /** The GPUs that may still have an earlier tenant's data, with the reasons. */
    Map<String, String> uncleared();

    /** The GPUs whose reset has succeeded since the last call. */
    Set<String> takeResets();

    /** Gives these GPUs to a lease only if no others are free. */
    void avoid(Set<String> gpus);

    /** Prepares an engine that has only these GPUs, and no leases of tenants. The supplier calls the driver, on any thread. */
    Supplier<Engine> probeEngine(Collection<String> gpus);

    /** The same for challenges, which may still be stopping when a probe starts. */
    Supplier<Engine> challengeEngine(Collection<String> gpus);
}
