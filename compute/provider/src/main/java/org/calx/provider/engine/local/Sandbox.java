package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/** The command of a job, for bubblewrap or {@link Unshare}: the machine's programs read-only, and no network, home folder or other process. */
public final class Sandbox {
    /** Of {@code /sys}, what the GPU driver's loader and NCCL read; not other tenants' cgroups. */
    static final String SYSTEM = "/usr /bin /sbin /lib /lib64 /opt /etc/alternatives /etc/ld.so.cache /etc/os-release"
            + " /sys/bus /sys/class /sys/dev /sys/devices /sys/module /sys/kernel/mm";

    static final String PATH = "/usr/local/bin:/usr/bin:/bin:/usr/local/cuda/bin:/opt/conda/bin";

    private static final String BUBBLEWRAP = "bwrap --unshare-ipc --unshare-pid --unshare-net --unshare-uts"
            + " --unshare-cgroup-try --new-session --die-with-parent";

    private Sandbox() {}

    /** Whether jobs see this absolute path, which has no links, as far as its permissions allow. */
    public static boolean shows(Path path) {
        return words(SYSTEM).stream().anyMatch(path::startsWith);
    }

    /** Everything up to the job's own mounts. */
    static List<String> base(Tools tools) {
        return base(usesBubblewrap(tools), Optional.empty());
    }

    /** Root does without it where it can, since Ubuntu's AppArmor lets no child of bubblewrap change its user. */
    static boolean usesBubblewrap(Tools tools) {
        return !Machine.isRoot() || !Unshare.isInstalled(tools);
    }

    /** @param network the namespace to use; without one it gets an empty one */
    static List<String> base(boolean usesBubblewrap, Optional<Path> network) {
        List<String> command = new ArrayList<>(usesBubblewrap ? words(BUBBLEWRAP) : Unshare.command(network.isEmpty()));
        command.addAll(words("--hostname calx --proc /proc --dev /dev"
                + " --perms 1777 --tmpfs /tmp --perms 1777 --tmpfs /dev/shm --perms 0755 --dir /etc"
                + " --perms 0755 --dir /sys --perms 0755 --dir /sys/kernel --setenv PATH " + PATH
                // The system's packages are read-only here, so pip cannot break them, and may install into the home
                // folder.
                + " --setenv LANG C.UTF-8 --setenv PIP_BREAK_SYSTEM_PACKAGES 1"));
        network.ifPresent(namespace -> {
            command.remove("--unshare-net");
            command.addAll(0, List.of("nsenter", "--net=" + namespace));
            command.addAll(words("--perms 0755 --dir /etc/ssl --ro-bind-try /etc/ssl/certs /etc/ssl/certs"));
        });
        for (String path : words(SYSTEM)) {
            command.addAll(List.of("--ro-bind-try", path, path));
        }
        return command;
    }

    /** Replaces the host name in a {@link #command}. */
    static void rename(List<String> command, HostNames names) {
        command.set(command.indexOf("--hostname") + 1, names.own());
    }

    /** The files of {@code /etc} that name the tenant and its machine, by name. */
    static Map<String, String> etc(long uid, HostNames names) {
        return Map.of(
                "hosts",
                names.hostsFile(),
                "passwd",
                "calx:x:" + uid + ":" + uid + "::/work:" + Login.SHELL + "\n",
                "group",
                "calx:x:" + uid + ":\n",
                "resolv.conf",
                "nameserver " + Outbound.DNS + "\n",
                "nsswitch.conf",
                "passwd: files\ngroup: files\nhosts: files dns\n");
    }

    /**
     * All options of bubblewrap.
     *
     * @param etc the folder with the files of {@link #etc}
     */
    static List<String> command(Tools tools, Path files, Path work, Path etc, List<Path> gpus, Optional<Path> network) {
        List<String> command = base(usesBubblewrap(tools), network);
        command.addAll(List.of("--ro-bind", files.toString(), "/calx", "--bind", work.toString(), "/work"));
        Disk.list(etc)
                .forEach(file -> command.addAll(List.of("--ro-bind", file.toString(), "/etc/" + file.getFileName())));
        if (!gpus.isEmpty()) {
            command.addAll(
                    words(
                            "--perms 0755 --dir /dev/dri --dev-bind-try /dev/nvidia-uvm-tools /dev/nvidia-uvm-tools --ro-bind-try /etc/ascend_install.info /etc/ascend_install.info"));
        }
        Vendor.files(gpus)
                .forEach((inside, device) -> command.addAll(List.of("--dev-bind", device.toString(), inside)));
        command.addAll(words("--setenv CALX_GPUS_PER_NODE " + gpus.size() + " --chdir /work"));
        return command;
    }

    /** The command of {@link org.calx.provider.engine.Engine#packer}, in which a tenant's links lead to none of this machine's data. */
    public static List<String> packer(Path files, Path work, int uid) {
        List<String> command = base(Tools.system());
        command.addAll(List.of("--ro-bind", files.toString(), "/calx", "--ro-bind", work.toString(), "/work"));
        command.addAll(words("--chdir /work --"));
        command.addAll(become(uid, List.of()));
        command.addAll(words("/bin/sh /calx/pack.sh /calx"));
        return command;
    }

    /** A program as the tenant, in the running sandbox whose first process this is. */
    static List<String> enter(long pid, Integer uid, List<Path> gpus, List<String> program) {
        return Stream.of(
                        words("nsenter --target " + pid + " --mount --uts --ipc --net --pid --root --wd"),
                        become(uid, gpus),
                        words("env PATH=" + PATH + " LANG=C.UTF-8 PIP_BREAK_SYSTEM_PACKAGES=1 CALX_LEASE_FOLDER=/lease"
                                + " CALX_GPUS_PER_NODE=" + gpus.size()),
                        program)
                .flatMap(List::stream)
                .toList();
    }

    /** The start of a command that runs as a tenant, for good. @param uid null to stay the agent's user in a user namespace */
    static List<String> become(Integer uid, List<Path> gpus) {
        List<String> groups = Vendor.groups(gpus);
        return uid == null
                ? List.of()
                : words("setpriv --reuid " + uid + " --regid " + uid
                        + (groups.isEmpty() ? " --clear-groups" : " --groups " + String.join(",", groups))
                        + " --inh-caps -all --bounding-set -all --no-new-privs --");
    }

    static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
