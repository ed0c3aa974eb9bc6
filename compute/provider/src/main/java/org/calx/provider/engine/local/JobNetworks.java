package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.JobKey;
import org.calx.provider.internal.network.PrivateNetwork;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.ServerAddress;

/**
 * The {@link Outbound} networks of a lease. Each job has its own, so that a port, and so a URL, belongs to one job.
 *
 * @param home the lease's folder
 */
record JobNetworks(Tools tools, Path home) {
    /** @param blocked the provider's other networks, as CIDR; empty if jobs have no network, which cuts off the running ones */
    void allow(Optional<List<String>> blocked) {
        blocked.ifPresentOrElse(networks -> Disk.save(setting(), networks), () -> {
            Disk.delete(setting());
            closeAll();
        });
    }

    /** The namespace for a job that is about to start, if it has peers or the lease has a network. */
    Optional<Path> open(LocalRun run, Optional<PrivateNetwork> peers, Optional<RdmaAdapters> adapters) {
        Optional<Path> outbound = openOutbound(run);
        if (peers.isEmpty()) {
            return outbound;
        }
        Path namespace = outbound.orElseGet(() -> {
            runs().filter(other -> !other.isRunning()).forEach(this::close);
            Disk.write(privateNamespace(run), "");
            tools.run("unshare", "--net=" + privateNamespace(run), "true");
            return privateNamespace(run);
        });
        peers.get().attach(tools, namespace);
        adapters.ifPresent(each -> each.attach(namespace, peers.get()));
        return Optional.of(namespace);
    }

    private static Path privateNamespace(LocalRun run) {
        return run.folder().resolve("private-net");
    }

    /** Those of ended jobs are closed. */
    private Optional<Path> openOutbound(LocalRun run) {
        return Disk.load(setting(), String[].class).flatMap(blocked -> {
            runs().filter(other -> !other.isRunning()).forEach(this::close);
            Outbound outbound = new Outbound(tools, Disk.folder(run.folder(), "rwx------"));
            List<String> servers = new ServerAddress(home.getParent().getParent()).closedNetworks();
            outbound.open(Stream.concat(Stream.of(blocked), servers.stream()).toList());
            return outbound.namespace();
        });
    }

    void close(LocalRun run) {
        new Outbound(tools, run.folder()).close();
        if (Files.exists(privateNamespace(run)) && !run.isRunning()) {
            tools.attempt(List.of("umount", "--lazy", privateNamespace(run).toString()), "");
            Disk.delete(privateNamespace(run));
        }
    }

    void closeAll() {
        runs().forEach(this::close);
        // An older agent made one for the whole lease.
        new Outbound(tools, home).close();
    }

    private Stream<LocalRun> runs() {
        return Stream.concat(
                Stream.of(Tenancy.idleRun(home)),
                Disk.list(home).stream()
                        .flatMap(entry -> JobKey.parse(entry.getFileName().toString()).stream()
                                .map(job -> new LocalRun(job, entry))));
    }

    private Path setting() {
        return home.resolve("outbound.json");
    }
}
