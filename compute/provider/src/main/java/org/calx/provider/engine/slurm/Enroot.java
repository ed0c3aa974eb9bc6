package org.calx.provider.engine.slurm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.local.ImagePull;
import org.calx.provider.internal.TrialImage;

/**
 * Buyers' images on a cluster with Pyxis, through the Enroot that Pyxis itself calls. A job gets one writable root in the shared scratch folder,
 * so its nodes and logins see what its setup has installed; {@code srun --container-image} would give each node its own, and leave layers in the
 * borrowed user's cache for the next tenant.
 *
 * <p>The tenant's user imports the image, because Enroot trusts the registry and evaluates a password that starts with a dollar sign.
 */
record Enroot(Tools tools, TenantUser user) {
    /** Sets Enroot's folders from {@code own}. Only a mount point is made in the runtime folder. */
    static final String FOLDERS = """
        export ENROOT_DATA_PATH="$own/data" ENROOT_CONFIG_PATH="$own/config" ENROOT_RUNTIME_PATH="$own/run" ENROOT_CACHE_PATH="$own/cache"
        """;

    /** Arguments: the job's folder for Enroot, and the image or a folder that is one. */
    private static final String IMPORT = "own=$1\n" + FOLDERS + """
        export HOME="$own"
        umask 077; cd "$own"
        trap 'rm -rf config/.credentials cache image.sqsh' EXIT
        mkdir -p data
        case $2 in
          /*) cp -R "$2" data/job ;;
          *) enroot import --output image.sqsh "$2"; enroot create --force --name job image.sqsh ;;
        esac
        """;

    static boolean isInstalled(Tools tools) {
        return tools.find("enroot").isPresent();
    }

    /** Whether the image is among the job's files by now. */
    boolean advance(ImagePull pull, Job job, String image, Path files) {
        return pull.advance(
                        tools.only("PATH", "http_proxy", "https_proxy", "no_proxy"),
                        _ -> prepare(job, image, files),
                        job,
                        image)
                .isPresent();
    }

    private List<String> prepare(Job job, String image, Path files) {
        Path own = Disk.folder(files.resolve("enroot"), "rwx------");
        Path config = Disk.folder(own.resolve("config"), "rwx------");
        job.registryLogin().ifPresent(login -> Disk.write(config.resolve(".credentials"), credentials(image, login)));
        String source = TrialImage.NAME.equals(image)
                ? TrialImage.build(tools, files.resolve("trial-image")).toString()
                : address(image);
        tools.run("chown", "-hR", user.uid() + ":" + user.gid(), own.toString());
        List<String> command = new ArrayList<>(user.become());
        command.addAll(List.of("sh", "-ec", IMPORT, "calx-pull", own.toString(), source));
        return command;
    }

    /** Enroot's form, which all its versions take: a hash after the registry, and a digest in the place of the tag. */
    static String address(String image) {
        String registry = registry(image);
        String name = image.startsWith(registry + "/")
                ? image.substring(registry.length() + 1)
                : image.replaceFirst("^(index\\.)?docker\\.io/", "");
        String path = "registry-1.docker.io".equals(registry) && !name.contains("/") ? "library/" + name : name;
        return "docker://" + registry + "#" + path.replaceFirst("(:[^:/@]+)?@", ":");
    }

    private static String registry(String image) {
        String first = image.split("/")[0];
        return image.contains("/") && first.matches(".*[.:].*|localhost") && !first.matches("(index\\.)?docker\\.io")
                ? first
                : "registry-1.docker.io";
    }

    /** In the form of netrc. Docker Hub and NVIDIA's registry check logins on a second host. */
    private static String credentials(String image, List<String> login) {
        if (login.stream().anyMatch(word -> !word.matches("\\S+"))
                || login.getLast().startsWith("$")) {
            throw new InvalidJobException(
                    "this cluster's Enroot takes no registry login with white space, or a password that starts with $");
        }
        String host = registry(image).split(":")[0];
        List<String> hosts =
                switch (host) {
                    case "registry-1.docker.io" -> List.of(host, "auth.docker.io");
                    case "nvcr.io" -> List.of(host, "authn.nvidia.com");
                    case "registry.gitlab.com" -> List.of(host, "gitlab.com");
                    default -> List.of(host);
                };
        return String.join(
                "",
                hosts.stream()
                        .map(name -> "machine " + name + " login " + login.getFirst() + " password " + login.getLast()
                                + "\n")
                        .toList());
    }
}
