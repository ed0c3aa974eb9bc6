package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.ACCEPTED;
import static org.calx.grid.methods.Examples.DEMAND;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.JOB;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.grid.methods.Examples.PAGING;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.grid.methods.Examples.TOTAL;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Batching.ArrayId;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.api.internal.Batching.BatchPlan;
import org.calx.grid.api.internal.Batching.GetJobRuns;
import org.calx.grid.api.internal.Batching.JobRun;
import org.calx.grid.api.internal.Batching.JobRunPage;
import org.calx.grid.api.internal.Batching.RunBatch;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.api.internal.Sizing.NodeShare;
import org.calx.grid.api.internal.Sizing.ReportShares;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.job.Batches;
import org.calx.grid.job.JobRuns;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Node;
import org.calx.grid.state.Shape;
import org.calx.service.ServiceMethods;

/** The methods for arrays and waiting jobs, and those with which agents report nodes' shares and checkpoints. */
record BatchMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final JobRunPage RUNS = new JobRunPage(
            List.of(new JobRun(
                    JOB,
                    Optional.of(5L),
                    Map.of("LR", "0.1"),
                    Optional.of(NOW_S),
                    3_600,
                    TOTAL,
                    Optional.of(0),
                    Optional.empty())),
            Optional.empty());

    void declare() {
        batches();
        arrays();
        agents();
    }

    private void batches() {
        Batches batches = new Batches(service.tasks);
        Task task = new Task(
                "resources: {model: H100, gpus: 8}\ncommand: python train.py --lr $LR",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Batch batch = new Batch(task, Optional.of(List.of("LR=0.1,0.01")), false, Optional.empty(), Optional.empty());
        TaskPlan plan = new TaskPlan(Optional.empty(), true, true, Optional.of(DEMAND), Optional.empty());
        methods.stored(
                query(
                                "plan_batch",
                                READ,
                                "Checks a job file that may be an array, wait or mount local files, and returns what to upload and what it can cost.",
                                batch,
                                new Quoted.BatchPlan(
                                        new BatchPlan(
                                                plan,
                                                List.of(),
                                                2,
                                                Optional.of(TOTAL),
                                                Optional.empty(),
                                                true,
                                                List.of()),
                                        Quoted.EXAMPLE_PERCENT,
                                        Optional.empty(),
                                        Optional.empty()))
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> {
                    BatchPlan planned = batches.plan(caller.accountId(), request);
                    return new Quoted.BatchPlan(
                            planned,
                            service.grid.commission.quoted(),
                            new Batches(service.tasks).ownHours(caller.accountId(), request),
                            Purchase.of(planned).map(service.pricesFor(caller.accountId())::of));
                });
        methods.stored(
                command(
                                "run_batch",
                                RENT,
                                "Runs such a file, and returns its first job. A job that waits has the lease 0.",
                                new RunBatch(REQUEST, batch, Optional.of(TOTAL), Optional.empty(), Optional.empty()),
                                JOB)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> batches.run(caller.accountId(), request).view());
    }

    private void arrays() {
        JobRuns runs = new JobRuns(service.grid);
        methods.stored(
                query(
                                "get_job_runs",
                                READ,
                                "Lists the account's jobs, or those of an array, with their times and costs.",
                                new GetJobRuns(Optional.of(5L), PAGING),
                                RUNS)
                        .errors(NOT_FOUND),
                (caller, request) -> runs.page(caller.accountId(), request));
        methods.stored(
                command("cancel_array", RENT, "Cancels the jobs of an array that are not over.", new ArrayId(5), RUNS)
                        .errors(NOT_FOUND),
                (caller, request) -> {
                    runs.array(caller.accountId(), request.arrayId()).forEach(service.jobs::cancel);
                    Paging all = new Paging(Batching.MAX_JOBS, Optional.empty());
                    return new JobRunPage(
                            runs.page(caller.accountId(), new GetJobRuns(Optional.of(request.arrayId()), all))
                                    .jobs(),
                            Optional.empty());
                });
    }

    private void agents() {
        Sizing.NodePlatform example = new Sizing.NodePlatform(
                "gpu-07", Optional.of("nvidia"), Optional.of("570.86.15"), Optional.of("x86_64"));
        methods.stored(
                command(
                                "agent_report_platforms",
                                PUBLIC,
                                "States the GPU drivers and processors of registered nodes.",
                                new Sizing.ReportPlatforms(HEX, List.of(example)),
                                ACCEPTED)
                        .errors(NOT_AUTHORISED),
                (_, report) -> setPlatforms(service.registry.authenticate(report.secret()), report.nodes()));
        methods.stored(
                command(
                                "agent_report_shares",
                                PUBLIC,
                                "States the cores, memory and disk that come with each GPU or core of registered nodes.",
                                new ReportShares(HEX, List.of(new NodeShare("gpu-07", 12, 240_000, 1_800_000))),
                                ACCEPTED)
                        .errors(NOT_AUTHORISED),
                (_, report) -> setShares(service.registry.authenticate(report.secret()), report.nodes()));
        methods.stored(
                command(
                                "agent_save_checkpoint",
                                PUBLIC,
                                "Names the archive of a running job's outputs, or without one says why there is none and asks for the room.",
                                new Syncing.ReportOutputs(HEX, 5, 1, Optional.of(HEX), Optional.empty()),
                                new Syncing.Deferral(true, 0))
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, report) -> service.jobFiles.checkpoint(service.registry.authenticate(report.secret()), report));
    }

    private Outcome setShares(Cluster cluster, List<NodeShare> shares) {
        List<Rejection> rejected = new ArrayList<>();
        for (NodeShare share : shares) {
            Node node = cluster.nodes.get(share.node());
            Shape shape = new Shape(share.cores(), share.memoryMib(), share.diskMib());
            if (node == null) {
                rejected.add(new Rejection(share.node(), "it is not registered"));
            } else if (!shape.equals(node.reportedShare)) {
                node.reportedShare = shape;
            }
        }
        return new Outcome(shares.size() - rejected.size(), rejected);
    }

    private Outcome setPlatforms(Cluster cluster, List<Sizing.NodePlatform> platforms) {
        List<Rejection> rejected = new ArrayList<>();
        for (Sizing.NodePlatform platform : platforms) {
            Node node = cluster.nodes.get(platform.node());
            if (node == null) {
                rejected.add(new Rejection(platform.node(), "it is not registered"));
            } else if (!platform.equals(node.reportedPlatform)) {
                node.reportedPlatform = platform;
            }
        }
        return new Outcome(platforms.size() - rejected.size(), rejected);
    }
}
