package org.calx.provider.engine.kubernetes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.LogFile;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;
import org.calx.provider.internal.FolderShelf;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rents out nodes of a Kubernetes cluster. A lease is a namespace with a quota, and a job is one pod on each of its nodes.
 * Kubernetes keeps no accounting of deleted pods, so each run's last status is also noted in the agent's folder.
 */
public final class KubernetesEngine implements Engine {
    /** Without a {@link SharedFolder}, a job's folder travels in a Secret, which holds 1 MiB. */
    private static final int MAX_FOLDER_BYTES = 900 << 10;

    private static final String SHARED = "shared.json";

    private final Tools tools;
    private final Path folder;
    private final KubernetesSettings settings;
    private final Kubectl api;
    private final KubernetesNodes nodes;
    private JobKey cachedJob;
    /** Null unless jobs may connect to the internet. */
    private List<String> blocked;

    public KubernetesEngine(Tools tools, Path folder, KubernetesSettings settings) {
        this.tools = tools;
        this.folder = folder;
        this.settings = settings;
        api = new Kubectl(tools, settings);
        nodes = new KubernetesNodes(api, settings);
    }

    @Override
    public List<Check> checks() {
        return KubernetesChecks.run(api, settings);
    }

    @Override
    public List<Node> nodes() {
        return nodes.read();
    }

    @Override
    public void drain(String node, String reason) {
        api.run("cordon", node);
    }

    @Override
    public void resume(String node) {
        api.run("uncordon", node);
    }

    @Override
    public void hold(Assignment lease) {
        // A quota that names the GPUs as 0 keeps them from a lease of cores.
        Map<String, Long> quota = new TreeMap<>(Map.of(settings.gpuResource(), 0L));
        nodes.limits(lease)
                .values()
                .forEach(slot -> slot.forEach((resource, amount) -> quota.merge(resource, amount, Long::sum)));
        long leaseId = lease.leaseId();
        Optional<Path> path = shared(leaseId).map(SharedFolder::path);
        if (!Files.exists(home(leaseId))) {
            path = api.sharedRoot().map(root -> root.resolve(Manifests.namespace(leaseId)));
            // Trial jobs use one name again, and a namespace that is being deleted admits nothing.
            api.run(
                    "delete",
                    path.isPresent() ? "namespace,persistentvolume" : "namespace",
                    Manifests.namespace(leaseId),
                    "--ignore-not-found");
        }
        Disk.folder(home(leaseId), "rwx------");
        path.ifPresent(own -> Disk.save(home(leaseId).resolve(SHARED), new SharedFolder(leaseId, own, units(lease))));
        api.apply(Manifests.lease(leaseId, quota, Optional.ofNullable(blocked).map(nodes::closedNetworks)));
        shared(leaseId).ifPresent(shared -> {
            shared.scratch(tools).create();
            api.apply(Manifests.list(shared.objects()));
        });
    }

    @Override
    public void allowOutbound(List<String> blockedNetworks) {
        blocked = List.copyOf(blockedNetworks);
    }

    private static int units(Assignment lease) {
        return lease.slots().stream().mapToInt(Slot::units).sum();
    }

    private Optional<SharedFolder> shared(long leaseId) {
        return Disk.load(home(leaseId).resolve(SHARED), SharedFolder.class);
    }

    private SharedFolder requireShared(long leaseId) {
        return shared(leaseId)
                .orElseThrow(() -> new InvalidJobException("its lease began when the cluster had no shared folder"));
    }

    @Override
    public Path inbox(JobKey job) {
        return Disk.folder(requireShared(job.leaseId()).scratch(tools).files(job), "rwxr-xr-x");
    }

    @Override
    public ProcessBuilder packer(JobKey job) {
        return requireShared(job.leaseId()).packer(tools, job);
    }

    @Override
    public Optional<FolderShelf> shelf(long leaseId) {
        return shared(leaseId).map(shared -> FolderShelf.beside(shared.path()));
    }

    @Override
    public void clear(JobKey job) {
        shared(job.leaseId()).ifPresent(shared -> shared.scratch(tools).clear(job));
        // If this fails, they go with the namespace.
        api.succeeds(
                "delete",
                "secret",
                job.name(),
                job.name() + "-registry",
                "--ignore-not-found",
                "--namespace=" + Manifests.namespace(job.leaseId()));
    }

    @Override
    public ProcessBuilder sshd(long leaseId, String publicKey) {
        List<String> command = api.command();
        command.addAll(runs().stream()
                .filter(run -> run.state() == Run.State.RUNNING)
                .map(Run::job)
                .filter(job -> job.leaseId() == leaseId && !Trial.isTrial(job))
                .min(Comparator.comparingLong(JobKey::jobId))
                .flatMap(job -> shared(leaseId).map(shared -> shared.sshd(tools, job, publicKey)))
                .orElseThrow(() -> new ToolException(
                        "on Kubernetes you log in to a running job; start one, such as sleep infinity")));
        return tools.builder(command);
    }

    @Override
    public Set<Long> held() {
        return Disk.list(folder).stream()
                .map(entry -> Long.valueOf(entry.getFileName().toString()))
                .collect(Collectors.toSet());
    }

    @Override
    public void release(long leaseId) {
        api.run("delete", "namespace", Manifests.namespace(leaseId), "--ignore-not-found", "--wait=false");
        shared(leaseId).ifPresent(shared -> {
            api.run("delete", "persistentvolume", Manifests.namespace(leaseId), "--ignore-not-found", "--wait=false");
            shared.scratch(tools).wipe();
        });
        Disk.list(home(leaseId)).forEach(Disk::delete);
        Disk.delete(home(leaseId));
    }

    @Override
    public Set<String> features() {
        Set<String> features = new TreeSet<>(Set.of(Syncing.IMAGE, Syncing.PARTS, Drawing.FEATURE, Drawing.RESIZE));
        if (blocked != null) {
            features.add(Syncing.NETWORK);
        }
        if (api.mayPatch("services")) {
            features.add(Syncing.RANKS);
        }
        if (api.sharedRoot().isPresent()) {
            features.addAll(Set.of(Syncing.FILES, Syncing.S3, Syncing.VOLUMES));
            if (tools.find("ssh-keygen").isPresent()
                    && api.succeeds("auth", "can-i", "create", "pods", "--subresource=exec", "-A")) {
                features.add(Syncing.SSH);
            }
        }
        return features;
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        return submit(lease, job, null);
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image) {
        JobKey key = job.key();
        if (Files.exists(note(key))) {
            return true;
        }
        // On one node, the quota decides whether there is room beside the jobs that run.
        if (lease.slots().size() > 1
                && runs().stream().anyMatch(run -> run.job().leaseId() == lease.leaseId() && !run.hasEnded())) {
            return false;
        }
        Optional<SharedFolder> shared = shared(key.leaseId());
        Map<String, byte[]> files = shared.isPresent() ? Map.of() : job.files(MAX_FOLDER_BYTES);
        List<ObjectNode> objects = new ArrayList<>();
        List<ObjectNode> pods = new ArrayList<>();
        nodes.limits(lease)
                .forEach((node, limits) ->
                        pods.add(Manifests.pod(key, pods.size(), node, settings.image(), limits, files)));
        shared.ifPresentOrElse(
                own -> own.stage(tools, job, units(lease), pods), () -> objects.add(Manifests.secret(key, files)));
        if (!lease.model().equals(Enrolment.CPU)) {
            runtimeClass()
                    .ifPresent(
                            name -> pods.forEach(pod -> pod.withObject("/spec").put("runtimeClassName", name)));
        }
        if (image != null) {
            objects.add(Manifests.useOwnImage(job, image, pods));
        }
        // An agent that was set up without this permission still runs jobs whose nodes do not talk to each other.
        if (pods.size() > 1 && api.mayPatch("services")) {
            objects.addAll(Manifests.connect(key, pods));
        }
        if (pods.size() > 1) {
            Manifests.addRdma(pods, api.nodes(), settings.gpuResource());
        }
        objects.addAll(pods);
        try {
            api.apply(Manifests.list(objects));
        } catch (ToolException e) {
            // The quota controller is a moment behind a new lease or an ended pod.
            if (e.getMessage().matches("(?s).*(exceeded quota|status unknown for quota).*")) {
                return false;
            }
            throw e;
        }
        Disk.save(note(key), new Noted(pods.size(), new Run(key, Run.State.QUEUED, null, null, null, 0)));
        return true;
    }

    /** Where the vendor's runtime is not the default, as on k3s, it is a runtime class of the vendor's name. */
    private Optional<String> runtimeClass() {
        return Optional.of(settings.gpuResource().split("\\.")[0])
                .filter(vendor -> api.succeeds("get", "runtimeclass", vendor));
    }

    @Override
    public Optional<Wait> waiting(JobKey job) {
        return pods(job).stream().flatMap(pod -> Pods.waiting(pod).stream()).max(Comparator.comparing(Wait::cause));
    }

    /** @param pods how many the job has */
    private record Noted(int pods, Run run) {}

    @Override
    public void cancel(JobKey job) {
        pods(job).forEach(this::stop);
    }

    /** A deadline ends a pod and keeps its status and log; deleting it would lose both. */
    private void stop(JsonNode pod) {
        if (!Pods.hasEnded(pod) && !pod.at("/metadata/labels").has(Manifests.CANCELLED)) {
            String patch = "{\"metadata\":{\"labels\":{\"" + Manifests.CANCELLED
                    + "\":\"true\"}},\"spec\":{\"activeDeadlineSeconds\":1}}";
            String namespace = "--namespace=" + pod.at("/metadata/namespace").asString();
            api.run("patch", "pod", pod.at("/metadata/name").asString(), namespace, "--patch=" + patch);
        }
    }

    @Override
    public List<Run> runs() {
        cachedJob = null;
        List<Noted> noted = held().stream()
                .flatMap(leaseId -> Disk.list(home(leaseId)).stream())
                .filter(file -> JobKey.parse(file.getFileName().toString()).isPresent())
                .map(file -> Disk.load(file, Noted.class).orElseThrow())
                .toList();
        if (noted.stream().allMatch(each -> each.run().hasEnded())) {
            return noted.stream().map(Noted::run).toList();
        }
        Map<String, List<JsonNode>> pods = api.get("pods", "--all-namespaces", "--selector=" + Manifests.JOB).stream()
                .collect(Collectors.groupingBy(
                        pod -> pod.at("/metadata/labels").path(Manifests.JOB).asString()));
        Map<String, Availability> states = new HashMap<>();
        nodes().forEach(node -> states.put(node.name(), node.availability()));
        return noted.stream()
                .map(each -> each.run().hasEnded()
                        ? each.run()
                        : update(each, pods.getOrDefault(each.run().job().name(), List.of()), states))
                .toList();
    }

    private Run update(Noted noted, List<JsonNode> pods, Map<String, Availability> nodes) {
        Run before = noted.run();
        long nowS = Instant.now().getEpochSecond();
        boolean down =
                pods.stream().anyMatch(pod -> nodes.get(pod.at("/spec/nodeName").asString("")) == Availability.DOWN);
        Run run = pods.size() < noted.pods()
                ? new Run(before.job(), Run.State.LOST, null, before.startS(), nowS, before.units())
                : Pods.run(before.job(), pods, settings.gpuResource(), down, nowS);
        if (pods.stream().anyMatch(pod -> pod.at("/status/phase").asString("").equals("Failed"))) {
            pods.forEach(this::stop);
        }
        if (run.hasEnded()) {
            logs(run.job()).update(run, noted.pods());
            pods.stream().flatMap(pod -> Pods.failure(pod).stream()).distinct().forEach(logs(run.job())::explain);
            // What is left has no kubelet to end it, and would use up the quota.
            pods.stream()
                    .filter(pod -> !Pods.hasEnded(pod))
                    .forEach(pod -> api.run(
                            "delete",
                            "pod",
                            pod.at("/metadata/name").asString(),
                            "--force",
                            "--ignore-not-found",
                            "--namespace=" + Manifests.namespace(run.job().leaseId())));
        }
        if (!run.equals(before)) {
            Disk.save(note(run.job()), new Noted(noted.pods(), run));
        }
        return run;
    }

    /** The pods' logs are read once after each {@link #runs}. */
    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        PodLogs logs = logs(job);
        if (!job.equals(cachedJob)) {
            Disk.load(note(job), Noted.class).ifPresent(noted -> logs.update(noted.run(), noted.pods()));
            cachedJob = job;
        }
        return Disk.read(logs.file().path(), offset, maxBytes);
    }

    @Override
    public Optional<LogFile> logFile(JobKey job) {
        return Optional.of(logs(job).file());
    }

    private PodLogs logs(JobKey job) {
        return new PodLogs(tools, api.command(), note(job));
    }

    private List<JsonNode> pods(JobKey job) {
        return api.get(
                "pods",
                "--namespace=" + Manifests.namespace(job.leaseId()),
                "--selector=" + Manifests.JOB + "=" + job.name());
    }

    private Path home(long leaseId) {
        return folder.resolve(Long.toString(leaseId));
    }

    private Path note(JobKey job) {
        return home(job.leaseId()).resolve(job.name());
    }
}
