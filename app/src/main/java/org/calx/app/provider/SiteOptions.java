package org.calx.app.provider;

import java.nio.file.Path;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.agent.Site;
import org.calx.provider.engine.kubernetes.KubernetesSettings;
import org.calx.provider.engine.slurm.SlurmSettings;
import picocli.CommandLine.Option;

/** Which machines are rented out. */
final class SiteOptions {
    enum Kind {
        LOCAL,
        SLURM,
        KUBERNETES
    }

    @Option(
            names = "--engine",
            defaultValue = "local",
            description = "local (this machine, the default), slurm or kubernetes.")
    private Kind engine;

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "local: sell this many cores. Default: all GPUs, or all cores without any.")
    private int cores;

    @Option(
            names = "--telemetry",
            paramLabel = "FOLDER",
            description = "slurm, kubernetes: holds a folder of tool outputs for each node.")
    private Path telemetry;

    @Option(
            names = "--partition",
            defaultValue = "calx",
            description = "slurm: the partition to rent out. Default: ${DEFAULT-VALUE}.")
    private String partition;

    @Option(
            names = "--tenant-group",
            paramLabel = "GROUP",
            defaultValue = "calx-tenants",
            description = "slurm: the Unix group of the tenants' users. Default: ${DEFAULT-VALUE}.")
    private String tenantGroup;

    @Option(names = "--scratch", paramLabel = "FOLDER", description = "slurm: a folder that all nodes share.")
    private Path scratch;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "kubernetes: the cluster and the agent's credentials.")
    private Path kubeconfig;

    @Option(
            names = "--node-selector",
            paramLabel = "LABEL",
            defaultValue = "calx.org/rent=true",
            description = "kubernetes: the nodes to rent out. Default: ${DEFAULT-VALUE}.")
    private String nodeSelector;

    @Option(names = "--image", description = "kubernetes: the image in which jobs run.")
    private String image;

    @Option(
            names = "--gpu-resource",
            paramLabel = "NAME",
            defaultValue = "nvidia.com/gpu",
            description = "kubernetes: the GPUs' resource. Default: ${DEFAULT-VALUE}.")
    private String gpuResource;

    Site site() {
        if (cores < 0) {
            throw new UserError(ExitCode.USAGE, "--cores must be positive");
        }
        return switch (engine) {
            case LOCAL -> new Site(cores, null, null, telemetry == null ? null : telemetry.toAbsolutePath());
            case SLURM ->
                new Site(
                        0,
                        new SlurmSettings(
                                partition,
                                tenantGroup,
                                needed("--scratch", scratch).toAbsolutePath()),
                        null,
                        telemetry());
            case KUBERNETES ->
                new Site(
                        0,
                        null,
                        new KubernetesSettings(
                                needed("--kubeconfig", kubeconfig)
                                        .toAbsolutePath()
                                        .toString(),
                                nodeSelector,
                                needed("--image", image),
                                gpuResource),
                        telemetry());
        };
    }

    private Path telemetry() {
        return needed("--telemetry", telemetry).toAbsolutePath();
    }

    private static <T> T needed(String option, T value) {
        if (value == null) {
            throw new UserError(ExitCode.USAGE, "this engine needs " + option);
        }
        return value;
    }
}
