package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.provider.Tools;
import org.calx.provider.engine.JobKey;

/** What pulls, keeps and runs images on this machine. An image's id matches {@link ImageCache#ID}. */
sealed interface Containers permits Podman, Docker {
    /** Podman, or else Docker. A folder that has used Docker stays with it, because its disks need their images. */
    static Containers of(Tools tools, Path store) {
        Docker docker = new Docker(tools, store.resolveSibling("docker-images"));
        return Files.exists(docker.store())
                        || tools.find("podman").isEmpty()
                                && tools.find("docker").isPresent()
                ? docker
                : new Podman(tools, store);
    }

    /**
     * What a container starts with.
     *
     * @param root its mounted {@link Layer}
     * @param volumes each as {@code HOST:INSIDE} or {@code HOST:INSIDE:OPTIONS}
     * @param env each as {@code NAME=VALUE}
     * @param arguments those of {@code /bin/sh}
     */
    record Start(Path root, List<String> volumes, List<String> env, List<String> arguments) {}

    /** The folder of its images. */
    Path store();

    /** Whether its programs are there. Only a trial shows whether they work. */
    boolean isInstalled();

    /**
     * A command that asks the registry with this login. Its last line has the image's id, and then its digests.
     *
     * @param owner the tenant for whom alone its layers may be reused; empty if they are public
     */
    List<String> pull(String image, Path login, Optional<String> owner);

    boolean has(String imageId);

    /** Makes an image of a folder, and returns its id. */
    String add(Path folder);

    Image inspect(String imageId);

    /** Keeps an image until the pin of this name is removed. */
    void pin(String name, String imageId);

    void unpin(String name);

    /** The bytes of each image, by its id. Shared layers count for each. */
    Map<String, Long> sizesBytes();

    /** Removes an image unless it is pinned, and returns whether it did. */
    boolean evict(String imageId);

    /** The folder of a job's {@link Layer}. */
    Path mounts(JobKey job);

    /** A command that runs a container to its end, which has the command's output as descriptor 3. */
    List<String> run(LocalRun run, Image image, Podman.Limits limits, Start start);

    /**
     * The start of a command that runs in a job's container, as its user and with its image's variables. It must be started in the container's network namespace.
     *
     * @param isOlder whether an agent started the job that ran containers from the store
     */
    List<String> exec(JobKey job, boolean isOlder);

    /** Removes what is left of a job's container, and unmounts its layer. */
    void stop(JobKey job);
}
