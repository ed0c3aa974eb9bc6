package org.calx.provider.engine.slurm;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.JobKey;

/** Slurm's administrative commands, made safe to repeat. */
record SlurmAdmin(Tools tools) {
    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)");
    private static final int FIRST_WITHOUT_CORE_LISTS = 2311;

    /** Whether a reservation can have a number of cores for each node, which Slurm 23.11 has removed. */
    boolean takesCoreLists() {
        Matcher version = VERSION.matcher(tools.run("scontrol", "--version"));
        return version.find() && Integer.parseInt(version.group(1) + version.group(2)) < FIRST_WITHOUT_CORE_LISTS;
    }

    /** sacctmgr fails when there is nothing to do, which is success here. */
    void manage(String... arguments) {
        List<String> command = new ArrayList<>(List.of("sacctmgr", "-i"));
        command.addAll(List.of(arguments));
        Tools.Result result = tools.attempt(command, "");
        String said = (result.text() + result.errors()).strip();
        if (result.status() != 0 && !said.matches("(?is).*(nothing (new )?(added|modified|deleted)|already exist).*")) {
            throw new ToolException(String.join(" ", command) + " failed: " + said);
        }
    }

    boolean isReserved(String name) {
        return tools.run("scontrol", "-o", "show", "reservation").contains("ReservationName=" + name + " ");
    }

    /** Also ends what the tenant submitted itself. Fails while a job is still ending. */
    void unreserve(String name) {
        if (isReserved(name)) {
            tools.run("scancel", "--account=" + name);
            tools.run("scontrol", "delete", "ReservationName=" + name);
        }
    }

    /** The id of a job that a killed agent submitted and could not note; empty if there is none. */
    String lostSubmission(JobKey job) {
        String account = SlurmEngine.name(job.leaseId());
        String ids = tools.run("squeue", "-h", "-t", "all", "-A", account, "-n", job.name(), "-o", "%A")
                + tools.run(
                        "sacct",
                        "-a",
                        "-X",
                        "-n",
                        "-P",
                        "-S",
                        "now-30days",
                        "-A",
                        account,
                        "--name",
                        job.name(),
                        "-o",
                        "JobIDRaw");
        return ids.lines().findFirst().orElse("").strip();
    }

    /** The leases that have jobs which the agent has not submitted: logins, and what their tenants have queued themselves. */
    Set<Long> leasesWithOwnJobs() {
        return tools.run("squeue", "-h", "-o", "%a %j")
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(cells -> cells.length == 2
                        && cells[0].matches("calx-\\d{1,18}")
                        && JobKey.parse(cells[1]).isEmpty())
                .map(cells -> Long.valueOf(cells[0].substring("calx-".length())))
                .collect(Collectors.toSet());
    }
}
