package org.calx.provider.engine.slurm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Scratch;
import org.calx.provider.engine.local.Sshd;

/** The files and commands with which a lease's borrowed user runs jobs and serves SSH. */
record SlurmTenant(Tools tools, TenantUser user, Scratch scratch) {
    /** Writes the scripts among a job's files. */
    void stage(Path files, Path work) {
        String home = Files.exists(files.resolve("image.sif")) || Files.exists(files.resolve("enroot"))
                ? "/work:/bin/sh"
                : work + ":/bin/bash";
        Map.of(
                        "batch.sh",
                        SlurmScripts.BATCH,
                        "task.sh",
                        SlurmScripts.TASK,
                        "enter.sh",
                        SlurmScripts.ENTER,
                        "enroot.sh",
                        SlurmScripts.ENROOT,
                        "rc.sh",
                        SlurmScripts.RC,
                        "login.sh",
                        SlurmScripts.LOGIN,
                        "passwd",
                        "calx:x:" + user.uid() + ":" + user.gid() + "::" + home + "\n",
                        "group",
                        "calx:x:" + user.gid() + ":\n")
                .forEach((name, text) -> Disk.writePublic(files.resolve(name), text));
    }

    /** @param options what it asks of Slurm @return Slurm's id */
    String sbatch(JobKey job, List<String> options) {
        Path files = scratch.files(job);
        stage(files, scratch.work(job));
        List<String> command = command("sbatch", options, scratch.work(job));
        command.addAll(List.of(
                "--parsable",
                "--no-requeue",
                "--open-mode=append",
                "--job-name=" + job.name(),
                "--output=" + scratch.log(job),
                files.resolve("batch.sh").toString(),
                files.toString()));
        return environment().run(command, "").strip().split(";")[0];
    }

    /** @param job null on an idle lease @param options the allocation to join or to make */
    ProcessBuilder sshd(JobKey job, List<String> options, String publicKey) {
        Path files = job == null ? scratch.folder().resolve("idle") : scratch.files(job);
        Path work = job == null ? scratch.work() : scratch.work(job);
        String key = Sshd.stage(tools, files, publicKey);
        if (!Files.exists(files.resolve("login.sh"))) {
            stage(files, work);
        }
        List<String> command = command("srun", options, work);
        command.addAll(List.of(
                "--quiet",
                "--unbuffered",
                "--job-name=ssh",
                "--nodes=1",
                "--ntasks=1",
                "sh",
                files.resolve("login.sh").toString(),
                files.toString(),
                key));
        return environment().builder(command).directory(work.toFile());
    }

    ProcessBuilder packer(JobKey job) {
        List<String> command = new ArrayList<>(user.become());
        command.addAll(List.of(
                "sh",
                scratch.files(job).resolve("pack.sh").toString(),
                scratch.files(job).toString()));
        return tools.only("PATH").builder(command).directory(scratch.work(job).toFile());
    }

    private List<String> command(String program, List<String> options, Path work) {
        List<String> command = new ArrayList<>(user.become());
        // The agent's limits would replace the node's, and InfiniBand needs more locked memory than a service has.
        command.addAll(List.of(program, "--propagate=NONE", "--export=ALL", "--chdir=" + work));
        command.addAll(options);
        return command;
    }

    /** The job inherits it. Any other {@code --export} would make Slurm run a login shell. */
    private Tools environment() {
        return tools.only("PATH", "SLURM_CONF")
                .with("CALX_LEASE_FOLDER", scratch.work().toString());
    }
}
