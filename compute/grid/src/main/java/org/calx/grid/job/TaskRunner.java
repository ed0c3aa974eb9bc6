package org.calx.grid.job;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.api.Tasks.RunTask;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.market.JobRentals;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Schemas;
import org.calx.service.method.Validator;

/** Turns job files into jobs. */
public record TaskRunner(Grid grid, Jobs jobs, JobRentals rentals, FileStore files, JobSecrets secrets) {

    /** The passwords that Calx itself reads. A plain variable is stored in clear. */
    private static final List<String> CREDENTIALS =
            List.of("AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "CALX_REGISTRY_PASSWORD", "SKYPILOT_DOCKER_PASSWORD");

    /** Checks a task, and says what to upload and what it costs. */
    public TaskPlan plan(int accountId, Task task) {
        JobSpec spec = read(task);
        request("plan", task, spec, Optional.empty(), Optional.empty());
        new Volumes(grid, files).requireFree(accountId, spec.data().volumes().values());
        Optional<Demand> demand = spec.resources().filter(_ -> task.leaseId().isEmpty());
        Set<String> needs = needs(task, spec);
        Optional<JobRentals.Found> found = demand.map(wanted -> rentals.find(accountId, wanted, needs, spec.nodes()));
        Set<String> features = found.map(JobRentals.Found::features)
                .orElseGet(() -> requireFit(accountId, task.leaseId().orElseThrow(), needs, spec.nodes()).features);
        return new TaskPlan(
                spec.folder(),
                spec.isBesideFile(),
                features.contains(Syncing.FILES),
                demand,
                found.map(JobRentals.Found::quote));
    }

    /** Queues a task's job. A repeated request returns the first job. */
    public Job run(int accountId, RunTask run) {
        Optional<Job> earlier = grid.jobs.ofRequest(accountId, run.requestId());
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Task task = run.task();
        JobSpec spec = read(task);
        if (Stream.of(run.archive(), run.folderSha256())
                        .flatMap(Optional::stream)
                        .count()
                != (spec.folder().isPresent() ? 1 : 0)) {
            throw ApiException.invalid(
                    "archive", "or folder_sha256 must be given if the file has a folder, and only then");
        }
        if (run.archive()
                .filter(id -> files.pieces(accountId, FileStore.FOLDERS, id).isEmpty())
                .isPresent()) {
            throw ApiException.invalid("archive", "is not the id of a complete upload");
        }
        if (run.maxPrice().isPresent() && task.leaseId().isPresent()) {
            throw ApiException.invalid("max_price", "is for a job that rents its machines, not for one on a lease");
        }
        Set<String> needs = needs(task, spec);
        run.archive().ifPresent(_ -> needs.add(Syncing.FILES));
        task.leaseId().ifPresent(id -> requireFit(accountId, id, needs, spec.nodes()));
        int units = task.leaseId().map(id -> part(grid.leases.get(id), spec)).orElse(0);
        if (units > 0) {
            needs.add(Syncing.PARTS);
        }
        Volumes volumes = new Volumes(grid, files);
        volumes.requireFree(accountId, spec.data().volumes().values());
        Submit request = request(run.requestId(), task, spec, run.maxPrice(), run.folderSha256());
        Job queued = jobs.submit(
                accountId,
                request,
                job -> {
                    job.needs = needs;
                    job.nodes = spec.nodes();
                    job.image = spec.image().orElse(null);
                    job.archive = run.archive().orElse(null);
                    job.outputs = spec.outputs();
                    job.outputsTo = spec.data().outputsTo().orElse(null);
                    job.inputs = spec.data().inputs();
                    job.volumes = spec.data().volumes();
                    job.units = units;
                    job.isRequeued = request.resources()
                            .filter(demand -> demand.tier() == Tier.SPOT)
                            .isPresent();
                },
                job -> rentals.rent(job, request.resources().orElseThrow()));
        secrets.seal(queued, task.secrets().orElse(Map.of()));
        volumes.give(queued);
        JobPorts.publish(grid, queued, JobPorts.read(task.file()));
        return queued;
    }

    private static Set<String> needs(Task task, JobSpec spec) {
        Set<String> needs = spec.needs();
        if (!JobPorts.read(task.file()).isEmpty()) {
            needs.add(Syncing.PORTS);
        }
        return needs;
    }

    /** How much of a lease a job uses, so that others run beside it; 0 for all of it. */
    private int part(Lease lease, JobSpec spec) {
        return spec.resources()
                .filter(demand -> spec.hasCount()
                        && Enrolment.CPU.equalsIgnoreCase(demand.model())
                                == Enrolment.CPU.equalsIgnoreCase(lease.model))
                .map(Demand::gpus)
                .filter(units -> units < lease.units
                        && lease.slots(grid.nowS()).size() == 1
                        && grid.cluster(lease.clusterId).features.contains(Syncing.PARTS))
                .orElse(0);
    }

    private static JobSpec read(Task task) {
        Map<String, String> secret = Jobs.environment(task.secrets().orElse(Map.of()));
        if (task.leaseId().isPresent() && task.hours().isPresent()) {
            throw ApiException.invalid("hours", "is for a job that rents its machines, not for one on a lease");
        }
        try {
            JobSpec spec = JobSpec.read(task.file(), task.env().orElse(Map.of()), secret.keySet(), task.hours());
            JobPorts.read(task.file());
            if (spec.resources().isEmpty() && task.leaseId().isEmpty()) {
                throw new IllegalArgumentException("the job file has no resources; add them, or pass --lease");
            }
            for (String name : CREDENTIALS) {
                if (!spec.env().getOrDefault(name, "").isEmpty()
                        && (spec.data().usesS3() || !name.startsWith("AWS_"))) {
                    throw new IllegalArgumentException(name + " must be a secret; export it, and pass --env " + name);
                }
            }
            return spec;
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("file", Texts.line(String.valueOf(e.getMessage())));
        }
    }

    /** Within the limits that {@code submit_job} declares. */
    private static Submit request(
            String requestId, Task task, JobSpec spec, Optional<BigDecimal> maxPrice, Optional<String> folderSha256) {
        Optional<Demand> demand = spec.resources()
                .filter(_ -> task.leaseId().isEmpty())
                .map(wanted -> maxPrice.map(price ->
                                wanted.atMost(price.min(wanted.maxPrice().orElse(price))))
                        .orElse(wanted));
        Submit request = new Submit(
                requestId,
                task.leaseId(),
                demand,
                spec.name(),
                spec.setup(),
                spec.command(),
                Optional.of(Jobs.environment(spec.env())),
                folderSha256,
                spec.timeLimitS());
        Validator.read(Schemas.of(Submit.class), ApiJson.MAPPER.valueToTree(request));
        return request;
    }

    private Cluster requireFit(int accountId, long leaseId, Set<String> needs, int nodes) {
        Lease lease = Jobs.usable(rentals.leases().held(accountId, leaseId));
        Cluster cluster = grid.cluster(lease.clusterId);
        if (!cluster.features.containsAll(needs)) {
            throw GridErrors.WRONG_STATE.because("the job needs a cluster that " + JobRentals.lacking(cluster, needs)
                    + ", which that of lease " + leaseId + " does not");
        }
        int has = lease.slots(grid.nowS()).size();
        if (nodes > 0 && nodes != has) {
            throw GridErrors.WRONG_STATE.because(
                    "the job is for " + nodes + " nodes, and lease " + leaseId + " has " + has);
        }
        return cluster;
    }
}
