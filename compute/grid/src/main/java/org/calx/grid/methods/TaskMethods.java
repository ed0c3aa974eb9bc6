package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.DEMAND;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.JOB;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.RankLogins;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Tasks.Features;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.Tasks.OpenJobSsh;
import org.calx.grid.api.Tasks.OpenSsh;
import org.calx.grid.api.Tasks.RunTask;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.api.internal.OpenTerminal;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.job.Batches;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Needs;
import org.calx.grid.state.Table;
import org.calx.service.ServiceMethods;
import org.calx.service.method.NoParams;

/** The methods that run job files and move jobs' files, for buyers and for agents. */
record TaskMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final String PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5";
    private static final Ticket TICKET = new Ticket("12.folders.true.1800003600." + HEX);
    private static final JobStatus STATUS = new JobStatus(JOB, false, false, Optional.empty(), Optional.empty());

    void declare() {
        tasks();
        files();
        terminal();
        agents();
        access();
    }

    private void tasks() {
        Task task = new Task(
                "resources: {model: H100, gpus: 8}\ncommand: python train.py",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        methods.stored(
                query(
                                "plan_job",
                                READ,
                                "Checks a job file, and returns what to upload and the quote of its machines.",
                                task,
                                new Quoted.TaskPlan(
                                        new TaskPlan(
                                                Optional.empty(), true, true, Optional.of(DEMAND), Optional.empty()),
                                        Quoted.EXAMPLE_PERCENT,
                                        Optional.empty(),
                                        Optional.empty()))
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> {
                    TaskPlan planned = service.tasks.plan(caller.accountId(), request);
                    return new Quoted.TaskPlan(
                            planned,
                            service.grid.commission.quoted(),
                            new Batches(service.tasks)
                                    .ownHours(
                                            caller.accountId(),
                                            new Batch(
                                                    request,
                                                    Optional.empty(),
                                                    false,
                                                    Optional.empty(),
                                                    Optional.empty())),
                            planned.quote()
                                    .map(quote ->
                                            Purchase.ofJob(planned.demand().orElseThrow(), quote))
                                    .map(service.pricesFor(caller.accountId())::of));
                });
        methods.stored(
                command(
                                "run_job",
                                RENT,
                                "Runs a job file on a lease, or on machines that are rented for it.",
                                new RunTask(REQUEST, task, Optional.of(PRICE), Optional.empty(), Optional.empty()),
                                JOB)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) ->
                        service.tasks.run(caller.accountId(), request).view());
    }

    private void files() {
        Table<Job> jobs = service.grid.jobs;
        methods.inMemory(
                command(
                        "get_upload_ticket",
                        RENT,
                        "Returns a ticket for uploading jobs' folders.",
                        new NoParams(),
                        TICKET),
                (caller, _) -> service.jobFiles.uploadTicket(caller.accountId(), caller.keyId()));
        methods.stored(
                query("get_job", READ, "Returns a job with its outputs.", new JobId(5), STATUS)
                        .errors(NOT_FOUND),
                (caller, request) -> service.jobFiles.status(
                        service.grid.ownership.requireEntry(jobs.owned(caller.accountId(), request.jobId())),
                        caller.keyId()));
        methods.stored(
                command(
                                "delete_outputs",
                                RENT,
                                "Deletes the outputs of a job that is over, also those that wait at its provider.",
                                new JobId(5),
                                STATUS)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> {
                    Job job = jobs.owned(caller.accountId(), request.jobId());
                    service.jobFiles.delete(service.grid.ownership.requireDeletion(job));
                    return service.jobFiles.status(job, caller.keyId());
                });
    }

    private void access() {
        methods.inMemory(
                list(
                        "get_features",
                        PUBLIC,
                        "Lists what each cluster's jobs may use.",
                        new NoParams(),
                        new Features("north-1", List.of(Syncing.FILES, Syncing.IMAGE))),
                (_, _) -> service.grid.clusters.open().stream()
                        .map(cluster -> new Features(cluster.name, Needs.offeredBy(cluster)))
                        .toList());
        methods.stored(
                command(
                                "open_ssh",
                                RENT,
                                "Opens a tunnel to an SSH server in a running lease.",
                                new RankLogins.OpenSsh(new OpenSsh(17, PUBLIC_KEY), Optional.empty()),
                                new Ticket(HEX))
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> new Ticket(service.tunnels.open(
                        service.leases.held(caller.accountId(), request.login().leaseId()),
                        request.rank().orElse(0),
                        request.login().publicKey(),
                        caller.keyId())));
        methods.stored(
                command(
                                "open_job_ssh",
                                RENT,
                                "Opens a tunnel to an SSH server in a given running job.",
                                new RankLogins.OpenJobSsh(new OpenJobSsh(17, 5, PUBLIC_KEY), Optional.empty()),
                                new Ticket(HEX))
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> new Ticket(service.tunnels.open(
                        service.leases.heldByAnyone(
                                caller.accountId(), request.login().leaseId()),
                        service.grid.jobs.owned(
                                caller.accountId(), request.login().jobId()),
                        request.rank().orElse(0),
                        request.login().publicKey(),
                        caller.keyId())));
    }

    private void terminal() {
        methods.stored(
                command(
                                "open_terminal",
                                RENT,
                                "Opens a tunnel to a shell in a running lease, with the access rules of `open_ssh`.",
                                new OpenTerminal(17, 80, 24),
                                new Ticket(HEX))
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> new Ticket(service.tunnels.openTerminal(
                        service.leases.held(caller.accountId(), request.leaseId()), request, caller.keyId())));
    }

    private void agents() {
        methods.stored(
                query(
                                "agent_get_ticket",
                                PUBLIC,
                                "Returns a ticket for a job's folder or outputs.",
                                new Syncing.GetTicket(HEX, 5, 1, false),
                                TICKET)
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, request) -> service.jobFiles.ticket(service.registry.authenticate(request.secret()), request));
        methods.stored(
                command(
                                "agent_report_outputs",
                                PUBLIC,
                                "Names the archive of an attempt's outputs.",
                                new Syncing.ReportOutputs(HEX, 5, 1, Optional.of(HEX), Optional.empty()),
                                new JobId(5))
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, report) ->
                        new JobId(service.jobFiles.report(service.registry.authenticate(report.secret()), report).id));
        methods.stored(
                command(
                                "agent_defer_outputs",
                                PUBLIC,
                                "Says why an attempt's outputs or volumes wait at the provider, and asks whether to keep them.",
                                new Syncing.ReportOutputs(
                                        HEX, 5, 1, Optional.empty(), Optional.of("the venue's disk is full")),
                                new Syncing.Deferral(true, 0))
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, report) -> service.jobFiles.defer(service.registry.authenticate(report.secret()), report));
    }
}
