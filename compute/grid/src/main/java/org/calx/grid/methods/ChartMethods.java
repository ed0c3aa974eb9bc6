package org.calx.grid.methods;

import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Charts.Availability;
import org.calx.grid.api.Charts.FreeSlot;
import org.calx.grid.api.Charts.GetAvailability;
import org.calx.grid.api.Charts.GetPriceHistory;
import org.calx.grid.api.Charts.LeaseUsage;
import org.calx.grid.api.Charts.PriceHistory;
import org.calx.grid.api.Charts.PricePoint;
import org.calx.grid.api.Charts.UsagePoint;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.JobLoads.JobLoad;
import org.calx.grid.api.JobLoads.JobLoadPoint;
import org.calx.grid.api.JobLoads.JobUsage;
import org.calx.grid.api.JobLoads.ReportLoads;
import org.calx.grid.api.JobLoads.ReportedLoad;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;

/** The series behind the charts of the Compute page. */
record ChartMethods(GridService service, ServiceMethods<Grid> methods) {
    void declare() {
        methods.stored(
                query(
                        "get_price_history",
                        Access.PUBLIC,
                        "Returns a model's lowest price and free machines over time.",
                        new GetPriceHistory("H100", 168),
                        new PriceHistory(List.of(
                                new PricePoint(Examples.NOW_S, Examples.PRICE, Optional.empty(), 64, 48, false)))),
                (_, request) -> service.marketHistory.history(request));
        methods.inMemory(
                query(
                        "get_availability",
                        Access.PUBLIC,
                        "Returns how many of a model are free in the coming hours or days.",
                        new GetAvailability("H100", 24, 1),
                        new Availability(false, List.of(new FreeSlot(Examples.NOW_S, Examples.END_S, 64, 48)))),
                (_, request) -> service.marketHistory.availability(request));
        methods.stored(
                query(
                                "get_lease_usage",
                                Access.READ,
                                "Returns the activity, memory and power of a lease's nodes over time.",
                                new LeaseId(17),
                                new LeaseUsage(
                                        false,
                                        List.of(new UsagePoint(
                                                Examples.NOW_S, Optional.of(95), Optional.of(80), Optional.of(5_200)))))
                        .errors(GridErrors.NOT_FOUND),
                (caller, id) -> service.usageHistory.of(service.grid.leases.owned(caller.accountId(), id.leaseId())));
        jobs();
    }

    private void jobs() {
        JobLoad load = JobLoad.of(
                Stream.of(95, 80, 5_200, 1_150, 96_000).map(Optional::of).toList());
        methods.stored(
                query(
                                "get_job_usage",
                                Access.READ,
                                "Returns a job's use of GPUs, power, CPU and memory over time.",
                                new JobId(5),
                                new JobUsage(
                                        Examples.JOB,
                                        false,
                                        false,
                                        load,
                                        load,
                                        load,
                                        List.of(new JobLoadPoint(Examples.NOW_S, load))))
                        .errors(GridErrors.NOT_FOUND),
                (caller, id) -> {
                    Job job = service.grid.jobs.owned(caller.accountId(), id.jobId());
                    return service.usageHistory.of(job, job.view());
                });
        methods.stored(
                command(
                                "agent_report_loads",
                                Access.PUBLIC,
                                "Reports what the cluster's running jobs use.",
                                new ReportLoads(Examples.HEX, List.of(new ReportedLoad(5, load))),
                                "ok")
                        .errors(GridErrors.NOT_AUTHORISED),
                (_, report) -> {
                    service.usageHistory
                            .jobs()
                            .onReport(service.registry.authenticate(report.secret()).id, report.jobs());
                    return "ok";
                });
    }
}
