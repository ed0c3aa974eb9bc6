package org.calx.grid.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.api.Tasks.CheckLease;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** Repeats the benchmark as a job on a lease. A node that falls well short of its signed grade loses it. */
public record GradeChecks(Grid grid, Jobs jobs) {
    /** A node passes with this share of each graded figure. */
    private static final BigDecimal MIN_SHARE = new BigDecimal("0.7");

    private static final Pattern RESULT = Pattern.compile("(?m)^measured (\\S+):(.*)$");
    private static final Pattern FIGURES = Pattern.compile("(\\d{1,9}\\.\\d{1,9}) (\\d{1,9}\\.\\d{1,9})");
    private static final long TIME_LIMIT_S = 900;

    /** Queues the job, as one of the lease's holder. @param caller keeps apart the request ids of buyers and operators */
    public Job start(Lease lease, String caller, CheckLease request) {
        String program = Enrolment.CPU.equalsIgnoreCase(lease.model) ? Benchmark.CORES : Benchmark.GPUS;
        // Slurm names the node. Elsewhere the ranks follow the nodes' names.
        String script = "set -- $NODES; shift \"$CALX_NODE_RANK\"\nfigures=$(" + Benchmark.command(program)
                + ")\necho \"measured ${SLURMD_NODENAME:-$1}:\" $figures\n";
        String nodes =
                lease.slots(grid.nowS()).stream().map(Slot::node).sorted().collect(Collectors.joining(" "));
        return jobs.submit(
                lease.holder(),
                new Submit(
                        "check " + caller + " " + request.requestId(),
                        Optional.of(lease.id),
                        Optional.empty(),
                        "check",
                        Optional.empty(),
                        script,
                        Optional.of(Map.of("NODES", nodes)),
                        Optional.empty(),
                        Optional.of(TIME_LIMIT_S)),
                job -> {
                    job.isCheck = true;
                    if (!Enrolment.CPU.equalsIgnoreCase(lease.model)
                            && grid.cluster(lease.clusterId)
                                    .features
                                    .containsAll(List.of(Syncing.IMAGE, Benchmark.IMAGE_FEATURE))) {
                        job.image = Benchmark.IMAGE;
                        job.needs.add(Syncing.IMAGE);
                    }
                });
    }

    /** Compares the output of a check that has ended with its nodes' grades, and puts the verdict into its message. A challenge follows. */
    void judge(Job job) {
        Lease lease = grid.leases.get(job.leaseId);
        Map<String, String> results = new HashMap<>();
        RESULT.matcher(new String(Base64.getDecoder().decode(jobs.logs(job, 0).data()), UTF_8) + "\n")
                .results()
                .forEach(line -> results.put(line.group(1), line.group(2)));
        List<String> verdicts = new ArrayList<>();
        for (Placement placement : lease.current(grid.nowS())) {
            placement.node.proofs.checkedLeaseId = lease.id;
            String figures = results.get(placement.nodeName);
            Optional<String> shortfall = Optional.ofNullable(figures).flatMap(text -> shortfall(placement, text));
            shortfall.ifPresent(reason -> {
                placement.node.voidedGradeS = placement.node.spec.grade().measuredS();
                grid.note(lease, "node " + placement.nodeName + " failed a check, which voids its grade: " + reason);
            });
            if (figures == null || shortfall.isPresent()) {
                verdicts.add(placement.nodeName
                        + shortfall
                                .map(reason -> " has lost its grade: " + reason)
                                .orElse(" could not be measured"));
            }
        }
        grid.workloads.setResult(job, verdicts.isEmpty() ? job.state : JobState.FAILED, job.message);
        job.message = verdicts.isEmpty() ? "every node meets its grade" : String.join("; ", verdicts);
    }

    private static Optional<String> shortfall(Placement placement, String figures) {
        boolean isCores = Enrolment.CPU.equalsIgnoreCase(placement.node.spec.model());
        Grade grade = placement.node.spec.grade();
        List<MatchResult> devices = FIGURES.matcher(figures).results().toList();
        if (!isCores && devices.size() < placement.units) {
            return Optional.of("a job sees " + devices.size() + " of " + placement.units + " GPUs");
        }
        return devices.stream()
                .flatMap(device -> Stream.of(
                        below(device.group(1), grade.tflops().filter(_ -> !isCores), "TFLOPS"),
                        below(device.group(2), grade.memoryGbps(), "GB/s")))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> below(String measured, Optional<BigDecimal> graded, String unit) {
        return graded.filter(figure -> new BigDecimal(measured).compareTo(figure.multiply(MIN_SHARE)) < 0)
                .map(figure -> new BigDecimal(measured).setScale(1, RoundingMode.DOWN) + " of " + figure.toPlainString()
                        + " " + unit);
    }
}
