package org.calx.provider.agent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.internal.Clustering;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.kubernetes.KubernetesEngine;
import org.calx.provider.engine.kubernetes.KubernetesSettings;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.engine.slurm.SlurmEngine;
import org.calx.provider.engine.slurm.SlurmSettings;

/**
 * The machines that a provider rents out. With neither {@code slurm} nor {@code kubernetes}, it is this machine.
 *
 * @param cores of this machine; see {@link Machine#detect}
 * @param telemetry a folder with a subfolder of saved outputs for each node; null to run the tools here
 */
public record Site(int cores, SlurmSettings slurm, KubernetesSettings kubernetes, Path telemetry) {
    /** This machine. */
    public static Site local(int cores) {
        return new Site(cores, null, null, null);
    }

    /** What keeps its jobs from getting internet access, with the remedy. */
    public Optional<String> outboundProblem(Tools tools, Path folder) {
        Engine engine = engine(tools, folder);
        engine.allowOutbound(List.of());
        return engine.checks().stream()
                .filter(check ->
                        check.status() == Check.Status.FAIL && check.name().startsWith("outbound"))
                .findFirst()
                .map(check -> "internet access for jobs needs " + check.required() + "; remedy: " + check.remedy());
    }

    String engineName(Path folder) {
        if (Disk.exists(Head.file(folder))) {
            return Clustering.ENGINE;
        }
        return slurm != null ? "slurm" : kubernetes != null ? "kubernetes" : "local";
    }

    /** @param folder the agent's */
    Engine engine(Tools tools, Path folder) {
        return engine(tools, folder, folder.resolve("leases"));
    }

    /** One for the agent's own jobs. On one machine it shares the images of {@link #engine(Tools, Path)}. */
    Engine trialEngine(Tools tools, Path folder) {
        Path own = Disk.folder(Disk.folder(folder, "rwx------").resolve("selftest"), "rwx------");
        return engine(
                tools, folder, "local".equals(engineName(folder)) ? folder.resolve("trials") : own.resolve("leases"));
    }

    /** The file that marks a cluster as selling physical cores. One that joined without it goes on selling each thread. */
    static Path wholeCores(Path folder) {
        return folder.resolve("whole-cores");
    }

    /** The sold cores of a lease, or for 0 those of none. */
    List<Integer> coresOf(Tools tools, Path folder, long leaseId) {
        return machine(tools, folder).leasedCores(folder.resolve("leases"), leaseId);
    }

    private Machine machine(Tools tools, Path folder) {
        Machine machine = new GpuChoice(tools, folder).machine(cores);
        return Files.exists(Membership.file(folder)) && !Files.exists(wholeCores(folder))
                ? machine
                : machine.withWholeCores(cores);
    }

    private Engine engine(Tools tools, Path folder, Path leases) {
        if (Disk.exists(Head.file(folder))) {
            throw new UserError(ExitCode.USAGE, folder + " only forwards to servers; run this on one of them");
        }
        if (slurm != null) {
            return new SlurmEngine(tools, leases, slurm);
        }
        return kubernetes != null
                ? new KubernetesEngine(tools, leases, kubernetes)
                : new LocalEngine(tools, leases, machine(tools, folder), new DiskQuota(tools, folder).bytes());
    }

    Probe probe(Tools tools, Path folder) {
        return telemetry != null ? new FolderProbe(telemetry) : new LocalProbe(tools, folder, cores > 0);
    }
}
