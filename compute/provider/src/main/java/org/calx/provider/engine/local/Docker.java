package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Scratch;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Images on a machine with Docker. Docker pulls and unpacks them, and the {@code runc} that comes with it runs them: Docker itself cannot give
 * each container a user namespace of its own. Its daemon keeps nothing of the tenants'.
 */
record Docker(Tools tools, Path store) implements Containers {
    /** Copies an image that Docker has into the store, as one layer. */
    private static final String UNPACK = """
            id=$(docker image inspect --format '{{.Id}}' "$image"); id=${id#sha256:}
            exec 8>"$store/locks/$id"; flock 8
            if [ ! -d "$store/$id" ]; then
              next=$store/next/$id
              rm -rf "$next"; mkdir -p "$next/files"
              docker image inspect "$id" >"$next/image.json"
              box=$(docker create --network none --entrypoint /bin/sh "$id")
              { docker export "$box" && : >"$next/whole"; } | tar -xpf - --numeric-owner --anchored --exclude='dev/*' -C "$next/files"
              rm "$next/whole"
              chmod 755 "$next/files"
              du -sxB1 "$next/files" | cut -f1 >"$next/bytes"
              mv -T "$next" "$store/$id"
            fi
            echo "$id" $(docker image inspect --format '{{range .RepoDigests}}{{.}} {{end}}' "$image")
            """;

    /** Arguments: the store, the name of a lock, the image, and its source. Docker's copy is removed at the end, unless the provider had it. */
    private static final String BEGIN = """
            store=$1 image=$3 box= next= had= failed=
            exec 9>"$store/locks/$2"; flock 9
            tidy() {
              [ -z "$box" ] || docker rm --volumes "$box"
              [ -z "$next" ] || rm -rf "$next"
              [ -n "$had" ] || docker rmi "$image"
            }
            trap 'exit 143' TERM
            trap 'status=$?; set +e; tidy >/dev/null 2>&1; exit $status' EXIT
            ! docker image inspect "$image" >/dev/null 2>&1 || had=1
            """;

    /** Docker gives a layer that it has to any image that names it, so no other pull runs until a private image has left it again. */
    private static final String TAKE_DAEMON = """
            exec 7>"$1/locks/daemon"; flock %s 7
            """;

    /** Docker calls its own registry by an older name. The login's folder replaces the provider's configuration. */
    private static final String PULL = BEGIN + """
            (umask 077; sed 's|"docker.io"|"https://index.docker.io/v1/"|' "$4" >"${4%/*}/config.json")
            docker --config "${4%/*}" pull "$image" || failed=1
            rm "${4%/*}/config.json"
            [ -z "$failed" ]
            """ + UNPACK;

    private static final String IMPORT = BEGIN + """
            tar -cf - -C "$4" . | docker import - "$image" >/dev/null
            """ + UNPACK;

    @Override
    public boolean isInstalled() {
        return tools.find("docker").isPresent() && tools.find("runc").isPresent();
    }

    @Override
    public boolean has(String imageId) {
        return Files.exists(store.resolve(imageId));
    }

    @Override
    public List<String> pull(String image, Path login, Optional<String> owner) {
        return script(TAKE_DAEMON.formatted(owner.isPresent() ? "--exclusive" : "--shared") + PULL, image, login);
    }

    @Override
    public String add(Path folder) {
        return tools.run(
                        script(
                                IMPORT,
                                "localhost/calx-"
                                        + Digests.hex(folder.toString()).substring(0, 12) + ":1",
                                folder),
                        "")
                .strip();
    }

    private List<String> script(String text, String image, Path source) {
        Disk.folder(Disk.folder(store, "rwx------").resolve("locks"), "rwx------");
        // A fixed number of locks, so that their files do not pile up.
        return List.of(
                "sh",
                "-ec",
                text,
                "calx-pull",
                store.toString(),
                Digests.hex(image).substring(0, 2),
                image,
                source.toString());
    }

    @Override
    public Image inspect(String imageId) {
        Path folder = store.resolve(imageId);
        ObjectNode inspected = (ObjectNode) JsonMapper.shared()
                .readTree(Disk.text(folder.resolve("image.json"))
                        .orElseThrow(() -> new InvalidJobException("the node no longer has the image")))
                .path(0);
        inspected
                .putObject("GraphDriver")
                .putObject("Data")
                .put("UpperDir", folder.resolve("files").toString());
        return Image.of(inspected);
    }

    @Override
    public void pin(String name, String imageId) {
        if (!has(imageId)) {
            throw new ToolException("the node no longer has the image");
        }
        Disk.save(Disk.folder(store.resolve("pins"), "rwx------").resolve(name), imageId);
    }

    @Override
    public void unpin(String name) {
        Disk.delete(store.resolve("pins").resolve(name));
    }

    @Override
    public Map<String, Long> sizesBytes() {
        Map<String, Long> sizes = new TreeMap<>();
        Disk.list(store).stream()
                .filter(folder -> folder.getFileName().toString().matches(ImageCache.ID))
                .forEach(folder -> sizes.put(
                        folder.getFileName().toString(),
                        Disk.text(folder.resolve("bytes")).map(Long::valueOf).orElse(0L)));
        return sizes;
    }

    @Override
    public boolean evict(String imageId) {
        if (Disk.list(store.resolve("pins")).stream()
                .anyMatch(pin -> Disk.load(pin, String.class).equals(Optional.of(imageId)))) {
            return false;
        }
        // Half an image must never look like a whole one.
        Scratch evicted = new Scratch(tools, store.resolve("evicted"), null);
        evicted.wipe();
        tools.run(
                "mv", "-T", store.resolve(imageId).toString(), evicted.folder().toString());
        evicted.wipe();
        Disk.delete(store.resolve("locks").resolve(imageId));
        return true;
    }

    @Override
    public Path mounts(JobKey job) {
        return runtime().resolve(job.name());
    }

    @Override
    public List<String> run(LocalRun run, Image image, Podman.Limits limits, Start start) {
        Path bundle = mounts(run.job());
        new RuncBundle(bundle, runtime().getFileName() + "-" + run.job().name(), image, limits, start).write();
        List<String> command = runc("3>&1");
        command.addAll(List.of(
                "run",
                "--preserve-fds",
                "1",
                "--bundle",
                bundle.toString(),
                "--pid-file",
                run.pidFile().toString(),
                run.job().name()));
        return limits.inNetwork(command);
    }

    @Override
    public List<String> exec(JobKey job, boolean isOlder) {
        List<String> command = runc("3>&1 4<&0 </dev/null");
        command.addAll(List.of(
                "exec",
                "--preserve-fds",
                "2",
                job.name(),
                "/bin/sh",
                "-c",
                "exec /bin/sh \"$0\" \"$@\" <&4 4<&-",
                ImageAdditions.ENTER));
        return command;
    }

    @Override
    public void stop(JobKey job) {
        if (Files.exists(mounts(job))) {
            List<String> command = runc("");
            command.addAll(List.of("delete", "--force", job.name()));
            tools.attempt(command, "");
            Layer.unmount(tools, mounts(job));
        }
    }

    private List<String> runc(String redirections) {
        String runc = tools.find("runc").map(Path::toString).orElse("runc");
        return new ArrayList<>(List.of(
                "sh",
                "-c",
                "exec \"$@\" " + redirections,
                "sh",
                runc,
                "--root",
                runtime().resolve("state").toString()));
    }

    /** It does not outlast a restart of the machine. */
    private Path runtime() {
        return Path.of("/run/calx-"
                + Integer.toHexString(store.resolveSibling("images").hashCode()));
    }
}
