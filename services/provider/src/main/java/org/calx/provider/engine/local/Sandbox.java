package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The bubblewrap command of a job: the machine's programs read-only, and no network, home folder or other process. */
final class Sandbox {
    private static final String SYSTEM = "/usr /bin /sbin /lib /lib64 /etc/alternatives /etc/ld.so.cache";

    private Sandbox() {}

    /** Everything up to the job's own mounts. */
    static List<String> base() {
        List<String> command = new ArrayList<>(words("bwrap --unshare-ipc --unshare-pid --unshare-net --unshare-uts"
                + " --unshare-cgroup-try --hostname calx --new-session --die-with-parent --proc /proc --dev /dev"
                + " --perms 1777 --tmpfs /tmp --perms 1777 --tmpfs /dev/shm --perms 0755 --dir /etc"
                + " --setenv PATH /usr/local/bin:/usr/bin:/bin --setenv LANG C.UTF-8"));
        for (String path : words(SYSTEM)) {
            command.addAll(List.of("--ro-bind-try", path, path));
        }
        return command;
    }

    /** @param uid the tenant's user and group, or null to stay the agent's user in a user namespace */
    static List<String> command(Path files, Path work, List<Path> gpus, Integer uid) {
        List<String> command = base();
        command.addAll(List.of("--ro-bind", files.toString(), "/calx", "--bind", work.toString(), "/work"));
        List<Path> devices = new ArrayList<>(gpus);
        if (!gpus.isEmpty()) {
            words("/dev/nvidiactl /dev/nvidia-uvm /dev/nvidia-uvm-tools").forEach(name -> devices.add(Path.of(name)));
        }
        devices.stream()
                .filter(Files::exists)
                .forEach(device -> command.addAll(List.of("--dev-bind", device.toString(), device.toString())));
        command.addAll(words("--chdir /work --"));
        if (uid != null) {
            command.addAll(words("setpriv --reuid " + uid + " --regid " + uid
                    + " --clear-groups --inh-caps -all --bounding-set -all --no-new-privs --"));
        }
        command.addAll(words("/bin/sh /calx/run.sh /calx folder setup command"));
        return command;
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
