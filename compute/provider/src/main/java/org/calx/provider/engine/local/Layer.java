package org.calx.provider.engine.local;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;

/**
 * The root file system of one job: its image's layers below a writable one, with owners from the tenant's id range.
 *
 * @param folder for its mounts; it does not outlast a restart of the machine
 */
record Layer(Tools tools, Path folder, IdRange ids) {
    /** The agent's variable that makes it work as on a kernel before 5.19. */
    static final String NO_ID_MAPPING = "CALX_NO_IDMAP";

    private static final int SET_ID_BITS = 06000;
    private static final int PERMISSION_BITS = 07777;

    Path root() {
        return folder.resolve("root");
    }

    /**
     * Mounts it at {@link #root}.
     *
     * @param storage where the writable layer is kept
     * @param mayMapIds false to act as on a kernel before 5.19
     */
    void mount(Image image, Path storage, boolean mayMapIds) {
        unmount(tools, folder);
        Path users = userNamespace(image.uid(), image.gid());
        String owner = ids.host(0, image.uid()) + ":" + ids.host(0, image.gid());
        Path upper = Disk.folder(storage, "rwx------").resolve("upper");
        if (!Files.exists(upper)) {
            tools.run("chown", owner, Disk.folder(upper, "rwxr-xr-x").toString());
        }
        Path store = image.layers().getFirst().getParent().getParent();
        Path mapped = Disk.folder(folder.resolve("layers"), "rwx------");
        boolean isMapped = mayMapIds && Linux.mountIdMapped(store, users, mapped);
        boolean isMounted = isMapped
                && overlay(image.layers().stream().map(layer -> mapped.resolve(store.relativize(layer))), storage)
                                .status()
                        == 0;
        if (isMapped) {
            // The overlay has its own references to the layers.
            tools.run("umount", "--lazy", mapped.toString());
        }
        if (!isMounted) {
            Tools.Result plain = overlay(image.layers().stream(), storage);
            if (plain.status() != 0) {
                throw new ToolException(
                        "cannot mount the image: " + plain.errors().strip());
            }
            if (!Files.exists(storage.resolve("shifted"))) {
                shift(image);
                Disk.write(storage.resolve("shifted"), "");
            }
        }
        // Only the container's root reaches the mount, whose setuid programs are the tenant's.
        tools.run("chown", owner, folder.toString());
    }

    /** Links with short names keep the options below the kernel's limit of a page, and free of commas. */
    private Tools.Result overlay(Stream<Path> layers, Path storage) {
        List<String> lower = new ArrayList<>();
        layers.forEach(layer -> lower.add(link(Integer.toString(lower.size()), layer)));
        link("upper", storage.resolve("upper"));
        link("work", Disk.folder(storage.resolve("work"), "rwx------"));
        String options = "nodev,index=off,redirect_dir=on,metacopy=on,upperdir=upper,workdir=work,lowerdir="
                + String.join(":", lower);
        String root = Disk.folder(root(), "rwx------").toString();
        // The newer system calls of util-linux 2.39 take only 256 bytes for an option.
        return tools.with("LIBMOUNT_FORCE_MOUNT2", "always")
                .attempt(
                        List.of("env", "-C", folder.toString(), "mount", "-t", "overlay", "-o", options, "calx", root),
                        "");
    }

    private String link(String name, Path target) {
        try {
            Files.deleteIfExists(folder.resolve(name));
            Files.createSymbolicLink(folder.resolve(name), target);
            return name;
        } catch (IOException e) {
            throw new ToolException("link to " + target, e);
        }
    }

    /** Changes every owner. The overlay copies only metadata for that. No tenant's process may be using it. */
    private void shift(Image image) {
        try (Stream<Path> files = Files.walk(root())) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode", NOFOLLOW_LINKS);
                for (String kind : List.of("uid", "gid")) {
                    int id = (int) before.get(kind);
                    int user = "uid".equals(kind) ? image.uid() : image.gid();
                    if (id == user || id >= 0 && id < IdRange.IDS) {
                        Files.setAttribute(file, "unix:" + kind, ids.host(id, user), NOFOLLOW_LINKS);
                    }
                }
                int mode = (int) before.get("mode");
                if ((mode & SET_ID_BITS) != 0 && Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                    Files.setAttribute(file, "unix:mode", mode & PERMISSION_BITS);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ToolException("prepare the image for a kernel before 5.19", e);
        }
    }

    /**
     * Mounts what the container has at {@code /sys} in a network namespace that is not its own. Podman would give it the host's, with every
     * tenant's cgroups.
     */
    Path mountSys(Path network) {
        String sys = Disk.folder(folder.resolve("sys"), "rwx------").toString();
        tools.run("nsenter", "--net=" + network, "mount", "-t", "sysfs", "-o", "ro,nosuid,nodev,noexec", "calx", sys);
        return Path.of(sys);
    }

    /** Mounts a file or folder where the container's root reaches it, for a runtime that opens it as that user. */
    Path expose(Path source, String name) {
        Path target = folder.resolve(name);
        if (Files.isDirectory(source)) {
            Disk.folder(target, "rwx------");
        } else {
            Disk.write(target, "");
        }
        tools.run("mount", "--bind", "--make-private", source.toString(), target.toString());
        return target;
    }

    /** The file of a user namespace that has the whole id range. */
    Path userNamespace(int uid, int gid) {
        Disk.folder(folder.getParent(), "rwx--x--x");
        Path file = Disk.folder(folder, "rwx------").resolve("users");
        if (mounts(folder).contains(file)) {
            return file;
        }
        Process holder = null;
        try {
            holder = tools.builder(List.of("unshare", "--user", "sh", "-c", "echo; read _"))
                    .start();
            if (holder.getInputStream().read() < 0) {
                throw new ToolException("cannot create a user namespace; raise the sysctl user.max_user_namespaces");
            }
            Path process = Path.of("/proc/" + holder.pid());
            Disk.write(process.resolve("uid_map"), map(uid));
            Disk.write(process.resolve("gid_map"), map(gid));
            Disk.write(file, "");
            tools.run("mount", "--bind", process.resolve("ns/user").toString(), file.toString());
            return file;
        } catch (IOException e) {
            throw new ToolException("create a user namespace", e);
        } finally {
            if (holder != null) {
                holder.destroyForcibly();
            }
        }
    }

    private String map(int user) {
        return ids.extents(user).stream().map(extent -> extent.text(" ") + "\n").collect(Collectors.joining());
    }

    /** Removes the mounts of a layer and their folder. What was written stays in its storage. */
    static void unmount(Tools tools, Path folder) {
        mounts(folder).reversed().forEach(mount -> tools.run("umount", "--lazy", mount.toString()));
        Disk.list(folder).forEach(Disk::delete);
        Disk.delete(folder);
    }

    private static List<Path> mounts(Path folder) {
        return Disk.text(Path.of("/proc/self/mounts"))
                .orElse("")
                .lines()
                .map(line -> line.split(" ")[1])
                .filter(mount -> mount.startsWith(folder + "/"))
                .map(Path::of)
                .toList();
    }
}
