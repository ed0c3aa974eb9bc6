package org.calx.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.agent.Provider;
import org.calx.provider.agent.RunningAgent;
import org.calx.provider.agent.Site;
import org.calx.provider.engine.slurm.SlurmSettings;
import org.calx.service.method.NoParams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code bench grid-start}. */
@Command(
        name = "grid-start",
        mixinStandardHelpOptions = true,
        description =
                "The time to a job's first output, an upload beside curl, a URL, and SSH beside direct SSH. Needs root and Podman.")
final class GridStartBench implements Callable<Integer> {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final Demand DEMAND = Demand.of("H100", 8, BigDecimal.ONE, Tier.STANDARD);

    @Option(names = "--rentals", defaultValue = "10", description = "Rentals, one after the other.")
    private int rentals;

    @Option(
            names = "--upload-mib",
            defaultValue = "2048",
            description = "The size of the upload; SSH moves a quarter of it.")
    private int uploadMib;

    @Option(
            names = "--slurm",
            description = "Measure only the time from renting to the first output, on an idle Slurm.")
    private boolean slurm;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Conditions conditions = Conditions.now();
        return slurm ? onSlurm(conditions) : onThisMachine(conditions);
    }

    private int onThisMachine(Conditions conditions) throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("calx.root", "."), "testing", "compute", "bench.sh");
        Process process = new ProcessBuilder(
                        script.toAbsolutePath().toString(), "" + Math.max(1, rentals), "" + uploadMib)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Map<String, double[]> all = process.inputReader()
                .lines()
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(words -> words[0], words -> Arrays.stream(words)
                        .skip(1)
                        .mapToDouble(Double::parseDouble)
                        .toArray()));
        if (process.waitFor() != 0) {
            throw new IllegalStateException("the measurement failed; testing/compute/rig.sh names what it needs");
        }
        double[] sorted = Arrays.stream(all.get("start_s")).sorted().toArray();
        double[] logins = Arrays.stream(all.get("instance_s")).sorted().toArray();
        double sshMib = uploadMib / 4;
        System.out.println(
                new JsonLine()
                        .put("bench", "grid-start")
                        .put("unit", "s")
                        .put("p50", sorted[sorted.length / 2])
                        .put("max", sorted[sorted.length - 1])
                        .put("each", all.get("start_s"))
                        .put(
                                "instance",
                                new JsonLine()
                                        .put("p50", logins[logins.length / 2])
                                        .put("max", logins[logins.length - 1]))
                        .put(
                                "upload",
                                new JsonLine()
                                        .put("mib", uploadMib)
                                        .put("mib_per_s", uploadMib / all.get("upload_s")[0])
                                        .put("curl_mib_per_s", uploadMib / all.get("curl_s")[0])
                                        .put("peak_kib", all.get("upload_peak_kib")[0])
                                        .put("peak_kib_of_an_eighth", all.get("small_peak_kib")[0])
                                        .put("venue_peak_kib", all.get("upload_venue_kib")[0])
                                        .put("venue_peak_kib_of_an_eighth", all.get("small_venue_kib")[0]))
                        .put(
                                "ssh",
                                new JsonLine()
                                        .put("mib_per_s", sshMib / all.get("ssh_s")[0])
                                        .put("direct_mib_per_s", sshMib / all.get("direct_s")[0])
                                        .put("login_s", all.get("ssh_login_s")[0])
                                        .put("direct_login_s", all.get("direct_login_s")[0]))
                        .put("url", url(all))
                        .put(
                                "conditions",
                                conditions
                                        .json()
                                        .put(
                                                "setup",
                                                "calx up, the agent and the buyer's commands as processes on loopback; times include each command's start")));
        return 0;
    }

    /** Requests through a URL beside direct ones, and orders with and without a download that saturates the relay. */
    private static JsonLine url(Map<String, double[]> all) {
        return new JsonLine()
                .put("added_p50_ms", all.get("url_ms")[0] - all.get("direct_url_ms")[0])
                .put("p50_and_p99_ms", all.get("url_ms"))
                .put("direct_p50_and_p99_ms", all.get("direct_url_ms"))
                .put("download_mib_per_s", all.get("download_bytes_per_s")[0] / (1 << 20))
                .put("order_p50_ms", all.get("order_ms")[0])
                .put("order_p99_ms", all.get("order_ms")[1])
                .put("order_beside_p50_ms", all.get("order_beside_ms")[0])
                .put("order_beside_p99_ms", all.get("order_beside_ms")[1]);
    }

    private int onSlurm(Conditions conditions) throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("calx.root", "."), "testing", "clusters", "slurm.sh");
        Path folder = Files.createTempDirectory(Path.of("/tmp"), "calx-slurm");
        Process cluster = new ProcessBuilder(script.toAbsolutePath().toString(), folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            String ready = cluster.inputReader().readLine();
            if (ready == null) {
                throw new IllegalStateException("the cluster did not start; it needs root, Slurm, munge and MariaDB");
            }
            double[] seconds = measure(folder, ready.substring("ready ".length()));
            double[] sorted = Arrays.stream(seconds).sorted().toArray();
            System.out.println(
                    new JsonLine()
                            .put("bench", "grid-start")
                            .put("unit", "s")
                            .put("p50", sorted[sorted.length / 2])
                            .put("max", sorted[sorted.length - 1])
                            .put("each", seconds)
                            .put(
                                    "conditions",
                                    conditions
                                            .json()
                                            .put(
                                                    "setup",
                                                    "Slurm with simulated GPUs on loopback; exchange, service, gateway and agent in one process")));
        } finally {
            cluster.getOutputStream().close();
            cluster.waitFor();
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    @SuppressWarnings("try")
    private double[] measure(Path folder, String tenantGroup) throws IOException {
        try (GridRig rig = new GridRig(Disk.folder(folder.resolve("venue"), "rwx------"))) {
            BuyerClient buyer = new BuyerClient(rig.buyer, () -> LockSupport.parkNanos(PAUSE_NS));
            await(() -> buyer.info() != null);
            Provider provider = new Provider(
                    Tools.system()
                            .with("SLURM_CONF", folder.resolve("slurm.conf").toString()),
                    folder.resolve("agent"));
            provider.join(
                    rig.url,
                    rig.seller
                            .call("private/grid.create_join_token", new NoParams(), JsonNode.class)
                            .path("token")
                            .asString(),
                    new Site(
                            0,
                            new SlurmSettings("calx", tenantGroup, folder.resolve("scratch")),
                            null,
                            folder.resolve("telemetry")),
                    new Provider.Listing("bench", "DE", "none", true));
            provider.setPrice(new Price("H100", BigDecimal.TWO, false, Optional.empty(), 0));
            try (RunningAgent _ = provider.start(true)) {
                await(() -> buyer.quote(DEMAND) != null);
                double[] seconds = new double[Math.max(1, rentals)];
                for (int rental = 0; rental < seconds.length; rental++) {
                    seconds[rental] = rentAndStart(buyer);
                    await(() -> Disk.list(folder.resolve("scratch")).isEmpty());
                }
                return seconds;
            }
        }
    }

    private static double rentAndStart(BuyerClient buyer) {
        long startNs = System.nanoTime();
        LeaseView lease = buyer.rent(DEMAND, buyer.quote(DEMAND));
        JobView job = buyer.call(
                "submit_job",
                new Submit(
                        UUID.randomUUID().toString(),
                        Optional.of(lease.leaseId()),
                        Optional.empty(),
                        "bench",
                        Optional.empty(),
                        "echo started",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                JobView.class);
        int[] received = {0};
        await(() -> buyer.logs(job.jobId(), false, bytes -> received[0] += bytes.length) != null && received[0] > 0);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
        return seconds;
    }

    private static void await(BooleanSupplier condition) {
        RpcException last = null;
        for (long startNs = System.nanoTime();
                System.nanoTime() - startNs < TIMEOUT_NS;
                LockSupport.parkNanos(PAUSE_NS)) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (RpcException notYet) {
                last = notYet;
            }
        }
        throw new IllegalStateException("timed out" + (last == null ? "" : ": " + last.getMessage()));
    }
}
