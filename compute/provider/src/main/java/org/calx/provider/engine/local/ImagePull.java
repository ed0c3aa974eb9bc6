package org.calx.provider.engine.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;

/** The pull of one attempt's image. It is a process of its own, before the job and outside its accounting. */
public record ImagePull(JobKey job, Path folder) {
    private static final int MAX_LOG_BYTES = 1 << 16;

    static final String PROGRESS = "pulling its image.";

    private static final Pattern REFUSAL = Pattern.compile(
            "(?i)unauthorized|denied:|(access|is) denied|forbidden|authentication required|no basic auth|invalid username|(manifest|name) unknown|not found");

    /** What another host may not meet: this one's pull limit, network, disk, daemon or processor. */
    private static final Pattern HOST_FAULT = Pattern.compile(
            "(?i)too ?many ?requests|rate limit|status[a-z :]*(429|5\\d\\d)|timeout|timed out|connection re|unreachable|no route|misbehaving"
                    + "|temporary failure|unexpected EOF|no space left|docker daemon|no matching manifest|no image found in");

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
            boolean isHostFault = run.exitCode() == null
                    || HOST_FAULT.matcher(complaint(image)).find();
            throw new InvalidJobException(
                    (isHostFault ? Syncing.HOST_FAULT : "") + FailureCause.PULL_MARKER + image + ": " + lastLine());
        }
        return Optional.of(lastLine());
    }

    boolean hasStarted() {
        return run().hasStarted();
    }

    /** Its last line, if it has succeeded. */
    Optional<String> result() {
        return hasStarted() && Objects.equals(run().read(0, 0).exitCode(), 0)
                ? Optional.of(lastLine())
                : Optional.empty();
    }

    /** Whether it failed because the registry has no such image for this login. */
    boolean wasRefused(String image) {
        return REFUSAL.matcher(complaint(image)).find();
    }

    /** Whether it has run this long without a word from the registry. */
    boolean isSilentFor(long seconds) {
        return Environment.now().getEpochSecond() - run().read(0, 0).startS() > seconds
                && lastLine().matches("|Trying to pull .*|Using default tag.*");
    }

    private String complaint(String image) {
        return lastLine().replace("/" + ImageName.parse(image).repository(), "");
    }

    /** What Podman and Apptainer pull. Both reject a tag beside a digest, which alone decides. */
    public static String address(String image) {
        return "docker://" + image.replaceFirst(":[^:/@]+@", "@");
    }

    /** How far it is, while it runs. */
    public Optional<String> progress() {
        return run().hasStarted() && !run().read(0, 0).hasEnded()
                ? Optional.of((PROGRESS + " " + lastLine()).strip())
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
