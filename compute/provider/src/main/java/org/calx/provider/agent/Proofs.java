package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.kubernetes.KubernetesEngine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.OpenSsh;
import org.calx.provider.internal.TrialImage;
import org.calx.provider.internal.vm.Vfio;

/**
 * Proves by real jobs that images, SSH and the outbound network work. What fails is not offered.
 *
 * @param engine one that holds no buyer's lease
 * @param folder the agent's
 */
record Proofs(Tools tools, Engine engine, Path folder) {
    private static final System.Logger LOG = System.getLogger(Proofs.class.getName());

    /** It follows the trial, which counts what {@code nvidia-smi} lists. Neither computes, so it can run beside tenants. */
    private static final String GPUS = """
        [ "$GPUS" -gt 0 ] || exit 0
        [ ! -e /dev/nvidiactl ] || nvidia-smi -L >/dev/null
        open=0
        for device in /dev/nvidia[0-9]* /dev/dri/renderD* /dev/davinci[0-9]*; do
          [ ! -c "$device" ] || ! (: <>"$device") 2>/dev/null || open=$((open + 1))
        done
        [ "$open" -ge "$GPUS" ] || { echo "a container can open $open of its $GPUS GPUs"; exit 1; }
        """;

    private static final String ROUTE = """
        grep -q '^tap0[[:space:]]*00000000' /proc/net/route || { echo "a job has no route to the internet"; exit 1; }
        """;

    private static final String KERNEL = """
        dmesg | grep -q gVisor || { echo "a job does not run on gVisor's kernel"; exit 1; }
        """;

    private static final String GUEST = """
        grep -q ' / virtiofs ' /proc/mounts || { echo "a job does not run in a virtual machine"; exit 1; }
        """;

    private static final String WORD = "logged-in";
    private static final String LABEL = "label.json";

    private record Label(boolean simulated) {}

    private record Failures(Map<String, String> byFeature) {}

    /** Saves whether buyers see the machines as simulated. Such GPUs have no devices that a container could open. */
    static void setSimulated(Path folder, boolean isSimulated) {
        Disk.save(Disk.folder(folder, "rwx------").resolve(LABEL), new Label(isSimulated));
    }

    private boolean isSimulated() {
        return Disk.load(folder.resolve(LABEL), Label.class)
                .filter(Label::simulated)
                .isPresent();
    }

    /** Why each feature failed its last proof. */
    static Map<String, String> failures(Path folder) {
        return Disk.load(folder.resolve("proofs.json"), Failures.class)
                .map(Failures::byFeature)
                .orElse(Map.of());
    }

    /** Runs the proofs on the first node that is up, and saves what failed. On Kubernetes, the plain trial is a container's already. */
    List<Check> run() {
        return run(_ -> true);
    }

    /** Runs the proofs of some features, and saves what failed. The servers of a cluster prove their own. */
    List<Check> run(Predicate<String> isWanted) {
        Optional<Engine.Node> node = engine.nodes().stream()
                .filter(each -> each.availability() == Engine.Availability.UP)
                .findFirst();
        if (node.isEmpty() || engine instanceof KubernetesEngine) {
            return List.of();
        }
        if (node.get().gpus() > 0 && !new Vfio(tools).claimed().isEmpty()) {
            // A trial cannot share a GPU with a tenant's guest, so the last results stand.
            return List.of();
        }
        if (engine instanceof LocalEngine && Machine.isRoot() && isWanted.test(Syncing.SSH)) {
            fetchSsh();
        }
        Set<String> features = engine.features().stream().filter(isWanted).collect(Collectors.toSet());
        Map<String, String> failures = new TreeMap<>();
        List<Check> checks = new ArrayList<>();
        boolean hasDevices = node.get().gpus() > 0 && !isSimulated();
        if (features.contains(Syncing.IMAGE)) {
            checks.add(prove(
                    Syncing.IMAGE,
                    failures,
                    "a container ran" + (hasDevices ? " with every GPU" : ""),
                    () -> new SelfTest(engine, node.get(), TrialImage.NAME).briefOutput(hasDevices ? GPUS : "true")));
        }
        SelfTest job =
                new SelfTest(engine, node.get(), checks.isEmpty() || !failures.isEmpty() ? null : TrialImage.NAME);
        if (engine instanceof LocalEngine && features.contains(Syncing.SSH)) {
            checks.add(prove(Syncing.SSH, failures, "a login into a job worked", () -> job.during(this::logIn)));
        }
        if (engine instanceof LocalEngine && features.contains(Syncing.NETWORK)) {
            checks.add(prove(Syncing.NETWORK, failures, "a job has its route", () -> job.briefOutput(ROUTE)));
        }
        if (features.contains(Syncing.VM)) {
            checks.add(prove(Syncing.VM, failures, "a job ran in a virtual machine", this::bootGuest));
            Optional.ofNullable(failures.get(Syncing.VM)).ifPresent(reason -> failures.put(Syncing.OWN_KERNEL, reason));
        } else if (features.contains(Syncing.OWN_KERNEL)) {
            checks.add(prove(Syncing.OWN_KERNEL, failures, "a job ran on gVisor's kernel", () -> new SelfTest(
                            engine, node.get(), null)
                    .briefOutput(KERNEL + (hasDevices ? GPUS : ""))));
        }
        Disk.save(folder.resolve("proofs.json"), new Failures(failures));
        return checks;
    }

    /**
     * Checks the host, and then runs a job in a virtual machine with every GPU.
     *
     * @throws ToolException naming all that the host lacks, or else why the job failed
     */
    void bootGuest() {
        String lacking = engine.checks().stream()
                .filter(check -> check.status() == Check.Status.FAIL)
                .map(check -> check.name() + ": " + check.found() + " (remedy: " + check.remedy() + ")")
                .collect(Collectors.joining("; "));
        if (!lacking.isEmpty()) {
            throw new ToolException(lacking);
        }
        new SelfTest(engine, engine.nodes().getFirst(), null).briefOutput(GUEST + GPUS);
    }

    private void fetchSsh() {
        try {
            new OpenSsh(tools, folder).fetchIfDue(Instant.now());
        } catch (ToolException e) {
            LOG.log(Level.WARNING, e.getMessage());
        }
    }

    private static Check prove(String feature, Map<String, String> failures, String success, Runnable trial) {
        try {
            trial.run();
        } catch (ToolException | InvalidJobException e) {
            failures.put(feature, e.getMessage());
            LOG.log(Level.WARNING, "the feature " + feature + " is not offered: " + e.getMessage());
        }
        return Check.advise(
                feature + " trial",
                !failures.containsKey(feature),
                failures.getOrDefault(feature, success),
                "it works in a real job",
                "fix what it names; until then, jobs that need it go to other providers");
    }

    /** With OpenSSH's own client, as a buyer does. */
    private void logIn(JobKey job) {
        Path own = Disk.folder(folder.resolve("selftest"), "rwx------");
        OpenSsh ssh = new OpenSsh(tools, folder);
        Path key = own.resolve("key");
        if (!key.toFile().exists()) {
            ssh.generateKey(key);
        }
        ProcessBuilder server =
                engine.sshd(job, Disk.text(own.resolve("key.pub")).orElse(""));
        Disk.write(
                own.resolve("proxy"),
                server.command().stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" ", "exec ", "\n")));
        List<String> client = new ArrayList<>(List.of(
                "env", "-C", own.toString(), "SHELL=/bin/sh", ssh.program("ssh"), "-F", "/dev/null", "-i", "key"));
        List.of(
                        "BatchMode yes",
                        "IdentitiesOnly yes",
                        "StrictHostKeyChecking no",
                        "UserKnownHostsFile /dev/null",
                        "LogLevel ERROR",
                        "ProxyCommand sh proxy")
                .forEach(option -> client.addAll(List.of("-o", option)));
        client.addAll(List.of("calx@job", "echo", WORD));
        Tools.Result result = ssh.withLibraries(new Tools(server.environment(), tools.timeout()))
                .attempt(client, "");
        if (!result.text().contains(WORD)) {
            throw new ToolException("a login fails: " + result.errors().strip());
        }
    }
}
