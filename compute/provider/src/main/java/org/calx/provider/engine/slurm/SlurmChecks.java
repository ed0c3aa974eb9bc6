package org.calx.provider.engine.slurm;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.provider.Check;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.Machine;

/** Whether a cluster's configuration lets the agent meter and separate tenants. */
final class SlurmChecks {
    private static final int MAX_NODE_TIMEOUT_S = 60;

    private final Map<String, String> config = new HashMap<>();
    private final List<Check> checks = new ArrayList<>();

    private SlurmChecks() {}

    static List<Check> run(Tools tools, SlurmSettings settings, boolean hasGpus) {
        SlurmChecks slurm = new SlurmChecks();
        tools.run("scontrol", "show", "config")
                .lines()
                .map(line -> line.split("=", 2))
                .filter(entry -> entry.length == 2)
                .forEach(entry -> slurm.config.put(entry[0].strip(), entry[1].strip()));
        slurm.checks.add(Check.require("slurm", true, slurm.config.get("SLURM_VERSION"), "slurmctld answers", null));
        slurm.setting("AccountingStorageType", "accounting_storage/slurmdbd", true, "usage is billed from sacct");
        if (hasGpus) {
            slurm.setting("AccountingStorageTRES", "gres/gpu", true, "otherwise a full node looks empty");
        }
        slurm.setting("AccountingStorageEnforce", "limits", true, "it keeps a tenant to its GPUs");
        slurm.setting("SelectType", "select/cons_tres", true, "leases share nodes");
        slurm.setting("ProctrackType", "proctrack/cgroup", false, "otherwise a process can outlive its job");
        slurm.setting(
                "TaskPlugin",
                "task/cgroup",
                false,
                "with ConstrainCores, ConstrainRAMSpace and ConstrainDevices it enforces a job's limits");
        if (hasGpus) {
            String constrained = slurm.config.getOrDefault("ConstrainDevices", "no");
            slurm.checks.add(Check.advise(
                    "ConstrainDevices",
                    "yes".equals(constrained),
                    constrained,
                    "yes",
                    "set ConstrainDevices=yes in cgroup.conf: otherwise a tenant can use its neighbours' GPUs"));
        }
        slurm.setting("PrivateData", "jobs", false, "otherwise tenants see each other's jobs");
        slurm.rest(tools, settings);
        return slurm.checks;
    }

    private void setting(String name, String value, boolean needed, String why) {
        String found = config.getOrDefault(name, "not set");
        boolean met = List.of(found.split(",")).contains(value);
        String remedy = "add " + value + " to " + name + " in slurm.conf: " + why;
        checks.add(
                needed
                        ? Check.require(name, met, found, value, remedy)
                        : Check.advise(name, met, found, value, remedy));
    }

    private void rest(Tools tools, SlurmSettings settings) {
        String timeout = config.getOrDefault("SlurmdTimeout", "0 sec");
        int timeoutS = Integer.parseInt(timeout.split(" ")[0]);
        checks.add(Check.advise(
                "SlurmdTimeout",
                timeoutS > 0 && timeoutS <= MAX_NODE_TIMEOUT_S,
                timeout,
                "1 to " + MAX_NODE_TIMEOUT_S + " sec",
                "lower it in slurm.conf: a dead node is billed until Slurm notices"));
        String maxTime =
                tools.run("sinfo", "-h", "-p", settings.partition(), "-o", "%l").strip();
        checks.add(Check.require(
                "partition",
                "infinite".equals(maxTime),
                maxTime.isEmpty() ? "there is none named " + settings.partition() : "MaxTime=" + maxTime,
                "no time limit, as a lease can be extended",
                "in slurm.conf: PartitionName=" + settings.partition() + " Nodes=... MaxTime=UNLIMITED"));
        boolean apptainer = tools.find("apptainer").isPresent();
        boolean images = apptainer ? Apptainer.canPull(tools) : Enroot.isInstalled(tools);
        checks.add(Check.advise(
                "images",
                images,
                apptainer
                        ? "Apptainer" + (images ? "" : " before 1.4")
                        : images ? "Enroot" : "jobs with an image go to other providers",
                "Apptainer 1.4 or later, or the Enroot of Pyxis",
                "install it here and on every node"));
        boolean root = Machine.isRoot();
        checks.add(Check.require(
                "agent user",
                root,
                root ? "root" : "not root",
                "root",
                "run the agent as root: it submits jobs as each tenant"));
        int users;
        try {
            users = TenantUser.pool(tools, settings.tenantGroup()).size();
        } catch (ToolException noSuchGroup) {
            users = 0;
        }
        checks.add(Check.require(
                "tenant users",
                users > 0,
                users + " in the group " + settings.tenantGroup(),
                "one for each lease at a time, each with a primary group of its own",
                "on every node: groupadd " + settings.tenantGroup() + "; useradd -M -U -G " + settings.tenantGroup()
                        + " calx1, and so on"));
        boolean writable = Files.isDirectory(settings.scratch()) && Files.isWritable(settings.scratch());
        checks.add(Check.require(
                "scratch",
                writable,
                settings.scratch() + (writable ? "" : " is not a writable folder"),
                "a folder that all nodes share",
                "create it on a shared file system without root squash, and pass it as --scratch"));
    }
}
