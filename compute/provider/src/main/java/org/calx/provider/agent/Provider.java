package org.calx.provider.agent;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.calx.api.internal.env.Environment;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.protocol.internal.Clustering;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Networks;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.agent.internal.SteppedAgent;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.engine.local.Sandbox;
import org.calx.provider.grade.Grading;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.cluster.PeerLink;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.storage.StorageRules;

/**
 * What a provider does: scan, join, set prices and run the agent.
 *
 * @param folder holds the cluster's secret, its signing key and the agent's state
 */
public record Provider(Tools tools, Path folder) {

    /** How a cluster appears to buyers. */
    public record Listing(String name, String region, String interconnect, boolean simulated) {}

    /** The outcome of joining. */
    public record Registration(Enrolment.Joined joined, List<NodeSpec> nodes, List<Rejection> rejected) {}

    /** A node's measurement with the grade that it earns. */
    public record Graded(String model, Measurement measurement, Enrolment.Grade grade) {}

    /**
     * Sells this machine's cores until closed, for a demo. Only the sandbox is required: without root, tenants have no
     * users or limits of their own.
     */
    public static RunningAgent startLocal(String url, String token, Path folder, BigDecimal price) {
        Provider provider = new Provider(Tools.system(), folder);
        provider.joinInSandbox(url, token, 0, new Listing("This machine", "local", "none", false));
        provider.setPrice(new Enrolment.Price(Enrolment.CPU, price, false, Optional.empty(), 0));
        return provider.start(true);
    }

    /**
     * Joins with this machine's cores, for a trial. Jobs have the sandbox, but run as this user and without limits.
     *
     * @param cores 0 for all
     * @throws UserError if there is no sandbox, or jobs could read the folder through it
     */
    public Registration joinWithoutRoot(String url, String token, int cores, Listing listing) {
        if (Sandbox.shows(folder)) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "without root, jobs could read " + folder
                            + " and the folders beside it; move them to a home folder");
        }
        return joinInSandbox(url, token, cores, listing);
    }

    private Registration joinInSandbox(String url, String token, int cores, Listing listing) {
        Site site = Site.local(cores > 0 ? cores : Runtime.getRuntime().availableProcessors());
        require(List.of(new LocalEngine(tools, folder, Machine.detect(site.cores())).sandboxCheck()));
        return enrol(url, token, site, listing);
    }

    /** The same provider with only some NVIDIA GPUs, named by index or UUID, or with {@code all}. Joining or starting keeps the choice. */
    public Provider withGpus(List<String> names) {
        return new Provider(new GpuChoice(tools, folder).choose(names), folder);
    }

    /** Checks the engine and every node. It needs no account and changes nothing. */
    public List<Check> scan(Site site) {
        if (Head.of(folder).orElse(null) instanceof Head head) {
            return head.scan(new ServedAgent.Scan(false, null));
        }
        Engine engine = site.engine(tools, folder);
        List<Check> checks = new ArrayList<>(engine.checks());
        if (site.probe(tools, folder) instanceof LocalProbe
                && engine.nodes().getFirst().gpus() > 0) {
            checks.addAll(new Grader(tools, folder, site).checks(engine));
        }
        try {
            inventory(site).forEach(node -> checks.addAll(node.checks()));
        } catch (ToolException e) {
            if (checks.stream().noneMatch(check -> check.status() == Check.Status.FAIL)) {
                throw e;
            }
        }
        return checks;
    }

    /** Measures this machine. @param cores as for {@link Machine#detect} */
    public Graded grade(int cores) {
        LocalProbe probe = new LocalProbe(tools, folder, cores > 0);
        int allCores = Machine.detect(cores).cores().size();
        var gpus =
                probe.read(LocalEngine.NODE, Environment.now().getEpochSecond()).gpus();
        String model =
                gpus.isEmpty() ? Enrolment.CPU : String.valueOf(gpus.getFirst().product());
        Measurement measured = new Grader(tools, folder, Site.local(cores)).measure();
        return new Graded(
                model, measured, Grading.grade(model, gpus.isEmpty() ? allCores : gpus.size(), null, measured));
    }

    /** Spends a token and registers the nodes that pass their checks. Repeat it with the same token after any failure. */
    public Registration join(String url, String token, Site site, Listing listing) {
        if (Head.of(folder).orElse(null) instanceof Head head) {
            return head.join(folder, url, token, listing);
        }
        Engine engine = site.engine(tools, folder);
        require(engine.checks());
        new GpuChoice(tools, folder).save(engine);
        Proofs.setSimulated(folder, listing.simulated());
        if (engine.held().isEmpty()) {
            SelfTest.trial(site.trialEngine(tools, folder)).ifPresent(reason -> {
                throw new UserError(ExitCode.UNAVAILABLE, reason + "; buyers' jobs would fail in the same way");
            });
            new Proofs(tools, site.trialEngine(tools, folder), folder).run();
        }
        return enrol(url, token, site, listing);
    }

    /** Notes that the venue which it has joined now answers at another URL. Internal: not a supported API. */
    public void followVenue(String url) {
        Disk.load(Membership.file(folder), Membership.class)
                .filter(old -> !old.url().equals(url))
                .ifPresent(old -> Disk.save(
                        Membership.file(folder), new Membership(url, old.secret(), old.site(), old.joined())));
    }

    private Registration enrol(String url, String token, Site site, Listing listing) {
        try (HttpRpc rpc = new HttpRpc(url)) {
            Membership.requireVenue(Disk.folder(folder, "rwx------"), url);
            if (site.engine(tools, folder).held().isEmpty()) {
                Disk.write(Site.wholeCores(folder), "");
            }
            renewGrade(site);
            GradedGpus graded = new GradedGpus(folder);
            if (!graded.changes(specs(inventory(site))).isEmpty()) {
                regrade(site);
            }
            List<Inventory> inventory = inventory(site);
            Map<String, String> changed = graded.changes(specs(inventory));
            List<NodeSpec> nodes = specs(inventory).stream()
                    .filter(spec -> !changed.containsKey(spec.name()))
                    .toList();
            if (nodes.isEmpty()) {
                throw new UserError(
                        ExitCode.UNAVAILABLE,
                        "no node is graded and passes its checks; calx provider scan names the remedies");
            }
            Membership membership = Membership.join(folder, url, token, site, listing);
            Link link = membership.link(rpc, folder);
            List<Rejection> rejected = new ArrayList<>(link.register(nodes));
            List<NodeSpec> accepted = nodes.stream()
                    .filter(node -> rejected.stream()
                            .noneMatch(rejection -> rejection.name().equals(node.name())))
                    .toList();
            inventory.stream()
                    .filter(node -> node.spec().isEmpty())
                    .flatMap(node -> node.checks().stream().filter(check -> check.status() != Check.Status.PASS))
                    .forEach(check -> rejected.add(new Rejection(check.name(), check.found() + "; " + check.remedy())));
            changed.forEach((node, reason) -> rejected.add(new Rejection(node, reason)));
            graded.remember(accepted);
            return new Registration(membership.joined(), accepted, rejected);
        }
    }

    /** Measures the machines whose grades are missing or in their last week, except under Slurm and Kubernetes. */
    void renewGrade(Site site) {
        Instant due = Environment.now().minus(Grading.VALIDITY).plus(Duration.ofDays(7));
        new Grader(tools, folder, site).renew(due.getEpochSecond());
    }

    void regrade(Site site) {
        new Grader(tools, folder, site).renew(Long.MAX_VALUE);
    }

    /** Makes this folder forward to some servers, and returns their first interconnect. Internal: not a supported API. */
    public String connectServers(List<String> servers, Path keyFile) {
        new Head(servers, keyFile).save(folder);
        return Clustering.UNMEASURED;
    }

    /** Runs this machine as a server of a cluster, until the process ends. Internal: not a supported API. */
    public void serve(int cores, String address, Path keyFile, Hypervisor.Mode vm, boolean hasRoce, Runnable onReady) {
        new ServerSetup(tools, folder).setAddress(address);
        new ServedAgent(this, Site.local(cores)).prepare(vm, hasRoce).serve(address, keyFile, onReady);
    }

    /**
     * Names the image in which GPUs are measured from now on, such as a mirror of the usual one.
     *
     * @throws UserError if that is no image's name
     */
    public void setGradeImage(String image) {
        new Grader(tools, folder, Site.local(0)).setImage(image);
    }

    /**
     * Sets whether the next agent runs tenants under gVisor.
     *
     * @throws UserError if a lease is held, or a trial job fails under it
     */
    public void setOwnKernel(boolean isOwn, boolean hasOutbound) {
        new KernelChoice(tools, folder).set(isOwn, hasOutbound);
    }

    /** Sets whether the next agent runs tenants in virtual machines, after a trial. Internal: not a supported API. */
    public void setVirtualMachines(Hypervisor.Mode mode) {
        new KernelChoice(tools, folder).set(Membership.load(folder).site(), mode);
    }

    /** Why each feature that the engine has is not offered. */
    public Map<String, String> unprovenFeatures() {
        return Proofs.failures(folder);
    }

    /** Sets the S3 servers that the next agent may call beside public ones. @param blocked the provider's public networks, as CIDR */
    public void allowStorage(List<String> urls, List<String> blocked) {
        Membership.load(folder);
        urls.stream().filter(url -> !url.matches(StorageRules.URL)).findFirst().ifPresent(url -> {
            throw new UserError(ExitCode.USAGE, "--storage must be a URL such as http://10.0.0.5:9000, not " + url);
        });
        new StorageRules(urls, blocked).save(folder);
    }

    /** Sets a model's price for new leases. */
    public Enrolment.Price setPrice(Enrolment.Price price) {
        Membership membership = Membership.load(folder);
        try (HttpRpc rpc = new HttpRpc(membership.url())) {
            return new AgentClient(rpc).setPrice(new Enrolment.SetPrice(membership.secret(), price));
        }
    }

    /** The gateway of the venue that the cluster has joined. */
    public String venueUrl() {
        return Membership.load(folder).url();
    }

    /**
     * Calls one of the venue's methods for agents.
     *
     * @param method its name after {@code public/grid.agent_}
     * @param params makes its parameters from the cluster's secret
     */
    public <T> T callVenue(String method, Function<String, Object> params, Class<T> result) {
        Membership membership = Membership.load(folder);
        try (HttpRpc rpc = new HttpRpc(membership.url())) {
            return rpc.call("public/grid.agent_" + method, params.apply(membership.secret()), result);
        }
    }

    /** Has this machine's GPUs prove their identity as those of a registered node, with one check for each that gives a report. */
    public List<Check> attest(String node) {
        Membership membership = Membership.load(folder);
        try (HttpRpc rpc = new HttpRpc(membership.url())) {
            return new Attester(rpc, membership.secret(), node, Nvml.SYSTEM).attest();
        }
    }

    /** Asks the agent to put a repaired node back into service. */
    public void resume(String node) {
        if (Head.of(folder).orElse(null) instanceof Head head) {
            head.resume(node);
            return;
        }
        if (Membership.load(folder).site().engine(tools, folder).nodes().stream()
                .noneMatch(each -> each.name().equals(node))) {
            throw new UserError(ExitCode.NOT_FOUND, "the engine has no node " + node);
        }
        Disk.write(Disk.folder(Nodes.resumeRequests(folder), "rwx------").resolve(node), "");
    }

    /** Describes the undelivered outputs that the agent keeps, one attempt a line. */
    public List<String> keptOutputs() {
        Membership.load(folder);
        return new KeptOutputs(folder).lines();
    }

    /**
     * Asks the agent to delete undelivered outputs and to notify their buyer.
     *
     * @throws UserError if none of this name are kept
     */
    public void discardOutputs(String name) {
        new KeptOutputs(folder).discard(name);
    }

    /** The agent of a folder, for a simulation. */
    public static SteppedAgent stepped(Path folder, SteppedAgent.Hardware hardware, SteppedAgent.Access venue) {
        Enrolment.Joined joined = venue.joined();
        Link link = new Link(venue.rpc(), venue.data(), venue.secret(), joined.clusterId(), Membership.key(folder));
        Agent agent = new Agent(
                hardware.engine(), new GivenProbe(hardware), link, folder, joined.heartbeatS(), Environment.clock());
        return () -> {
            agent.meterSkippedTime();
            agent.cycle();
        };
    }

    /** Starts the agent on a thread. @param vacate whether closing it ends its leases; otherwise they wait for the next agent */
    public RunningAgent start(boolean vacate) {
        return start(vacate, null, null);
    }

    /** The same with jobs that may connect to the internet. @param blocked the provider's public networks, as CIDR */
    public RunningAgent startWithOutbound(boolean vacate, List<String> blocked) {
        if (Membership.load(folder).site().slurm() != null && !blocked.isEmpty()) {
            throw new UserError(
                    ExitCode.USAGE, "Slurm cannot enforce --block; block these networks in the nodes' firewall");
        }
        for (String network : blocked) {
            if (!network.matches(Networks.IPV4_PATTERN)) {
                throw new UserError(
                        ExitCode.USAGE, "--block must be an IPv4 network such as 203.0.113.0/24, not " + network);
            }
        }
        return start(vacate, blocked, null);
    }

    /** Without internet access for jobs, {@code blocked} is null. So is {@code peers}, unless the caller listens at the server's address. */
    RunningAgent start(boolean vacate, List<String> blocked, PeerLink peers) {
        Membership membership = Membership.load(folder);
        if (Head.of(folder).orElse(null) instanceof Head head) {
            return new RunningAgent(folder, head, new ServedAgent.Orders(vacate, blocked, StorageRules.load(folder)));
        }
        Engine engine = membership.site().engine(tools, folder);
        Engine trials = membership.site().trialEngine(tools, folder);
        if (blocked != null) {
            engine.allowOutbound(blocked);
            require(engine.checks());
            trials.allowOutbound(blocked);
        }
        return new RunningAgent(this, membership, engine, trials, vacate, peers);
    }

    /** Scans, and then runs a trial job on each node through the real engine. It needs no account, and idle machines. @param image null for none */
    public List<Check> selfTest(Site site, String image) {
        if (Head.of(folder).orElse(null) instanceof Head head) {
            return head.scan(new ServedAgent.Scan(true, image));
        }
        List<Check> checks = new ArrayList<>(scan(site));
        Engine engine = site.trialEngine(tools, folder);
        if (engine.checks().stream().noneMatch(check -> check.status() == Check.Status.FAIL)) {
            engine.nodes().stream()
                    .filter(node -> node.availability() == Engine.Availability.UP)
                    .forEach(node -> checks.addAll(new SelfTest(engine, node, image).run()));
            checks.addAll(new Proofs(tools, engine, folder).run());
            GpuCare.controlOf(site.engine(tools, folder))
                    .ifPresent(gpus -> checks.addAll(new GpuSelfTest(tools, folder, site, gpus).run()));
        }
        return checks;
    }

    private static List<NodeSpec> specs(List<Inventory> inventory) {
        return inventory.stream().flatMap(node -> node.spec().stream()).toList();
    }

    private List<Inventory> inventory(Site site) {
        Probe probe = site.probe(tools, folder);
        long nowS = Environment.now().getEpochSecond();
        return site.engine(tools, folder).nodes().stream()
                .map(node -> Inventory.of(node, probe, nowS))
                .toList();
    }

    static void require(List<Check> checks) {
        checks.stream()
                .filter(check -> check.status() == Check.Status.FAIL)
                .findFirst()
                .ifPresent(check -> {
                    throw new UserError(
                            ExitCode.UNAVAILABLE,
                            check.name() + ": " + check.found() + "; required: " + check.required() + "; remedy: "
                                    + check.remedy());
                });
    }
}
