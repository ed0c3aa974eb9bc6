package org.calx.provider.engine.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;

/** The pull of one attempt's image. It is a process of its own, before the job and outside its accounting. */
public record ImagePull(JobKey job, Path folder) {
    private static final int MAX_LOG_BYTES = 1 << 16;

    /**
     * Starts it if need be.
     *
     * @param command the program that pulls, given the file of the login
     * @return the last line that it printed, once the image is there
     * @throws InvalidJobException if the pull has failed
     */
    public Optional<String> advance(Tools tools, Function<Path, List<String>> command, Job order, String image) {
        Path login = folder.resolve("login.json");
        if (!run().hasStarted()) {
            Disk.write(Disk.folder(folder, "rwx------").resolve("login.json"), order.registryConfig(image));
            run().start(tools, command.apply(login));
        }
        Run run = run().read(0, 0);
        if (!run.hasEnded()) {
            return Optional.empty();
        }
        Disk.delete(login);
        if (run.exitCode() == null || run.exitCode() != 0) {
            throw new InvalidJobException("cannot pull the image " + image + ": " + lastLine());
        }
        return Optional.of(lastLine());
    }

    /** What Podman and Apptainer pull. Both reject a tag beside a digest, which alone decides. */
    public static String address(String image) {
        return "docker://" + image.replaceFirst(":[^:/@]+@", "@");
    }

    /** How far it is, while it runs. */
    public Optional<String> progress() {
        return run().hasStarted() && !run().read(0, 0).hasEnded()
                ? Optional.of(("pulling its image. " + lastLine()).strip())
                : Optional.empty();
    }

    public void kill() {
        run().kill();
        // Docker and Enroot pull in scripts, which tidy up.
        run().terminate();
    }

    private String lastLine() {
        Path log = run().log();
        String tail = new String(
                        Disk.read(log, Math.max(0, log.toFile().length() - MAX_LOG_BYTES), MAX_LOG_BYTES), UTF_8)
                .strip();
        return tail.substring(tail.lastIndexOf('\n') + 1);
    }

    private LocalRun run() {
        return new LocalRun(job, folder);
    }
}
