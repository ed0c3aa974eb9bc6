package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container's configuration by the OCI runtime specification, with the limits that {@link Podman#run} sets by flags.
 *
 * @param folder for its files
 * @param cgroup the name of its cgroup
 */
record RuncBundle(Path folder, String cgroup, Image image, Podman.Limits limits, Containers.Start start) {
    /** The denied calls are those that Docker's default profile keeps from a container, and that a user namespace does not. */
    private static final String BASE = """
        {"ociVersion": "1.0.2",
         "process": {"cwd": "/work"},
         "mounts": [
          {"destination": "/proc", "type": "proc", "source": "proc", "options": ["nosuid", "noexec", "nodev"]},
          {"destination": "/dev", "type": "tmpfs", "source": "tmpfs", "options": ["nosuid", "mode=755", "size=65536k"]},
          {"destination": "/dev/pts", "type": "devpts", "source": "devpts",
           "options": ["nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5"]},
          {"destination": "/dev/mqueue", "type": "mqueue", "source": "mqueue", "options": ["nosuid", "noexec", "nodev"]}],
         "linux": {
          "namespaces": [{"type": "user"}, {"type": "pid"}, {"type": "ipc"}, {"type": "uts"}, {"type": "mount"}, {"type": "cgroup"}],
          "maskedPaths": ["/proc/acpi", "/proc/interrupts", "/proc/kcore", "/proc/keys", "/proc/latency_stats", "/proc/sched_debug", "/proc/scsi",
           "/proc/timer_list", "/sys/devices/virtual/powercap", "/sys/firmware"],
          "readonlyPaths": ["/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger"],
          "seccomp": {"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
           {"action": "SCMP_ACT_ERRNO", "names": ["add_key", "bpf", "io_uring_enter", "io_uring_register", "io_uring_setup", "keyctl",
            "perf_event_open", "request_key", "setns", "syslog", "unshare", "userfaultfd"]},
           {"action": "SCMP_ACT_ERRNO", "errnoRet": 38, "names": ["clone3"]},
           {"action": "SCMP_ACT_ERRNO", "names": ["clone"],
            "args": [{"index": 0, "value": 268435456, "valueTwo": 268435456, "op": "SCMP_CMP_MASKED_EQ"}]},
           {"action": "SCMP_ACT_ERRNO", "names": ["socket"], "args": [{"index": 0, "value": 40, "op": "SCMP_CMP_EQ"}]}]}}}
        """;

    private static final List<String> READ_ONLY = List.of("nosuid", "nodev", "noexec", "ro");

    void write() {
        Disk.write(folder.resolve("config.json"), spec().toString());
    }

    ObjectNode spec() {
        ObjectNode spec = (ObjectNode) JsonMapper.shared().readTree(BASE);
        spec.put("hostname", limits.names().own());
        spec.putObject("root").put("path", start.root().toString());
        process(spec.withObjectProperty("process"));
        ObjectNode linux = spec.withObjectProperty("linux")
                .put("cgroupsPath", Cgroup.named(cgroup).folders().size() == 1 ? "/" + cgroup : cgroup);
        if (limits.network().isEmpty()) {
            linux.withArrayProperty("namespaces").addObject().put("type", "network");
        }
        limits.ids().extents(image.uid()).forEach(extent -> map(linux, "uidMappings", extent));
        limits.ids().extents(image.gid()).forEach(extent -> map(linux, "gidMappings", extent));
        limits.groupsInside()
                .forEach(gid -> map(linux, "gidMappings", new IdRange.Extent(gid, gid - Podman.FIRST_DEVICE_GID, 1)));
        resources(linux.putObject("resources"));
        mounts(spec.withArrayProperty("mounts"));
        return spec;
    }

    private void process(ObjectNode process) {
        Stream.concat(Stream.of("/bin/sh"), start.arguments().stream()).forEach(process.putArray("args")::add);
        Stream.concat(
                        Stream.of("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
                        start.env().stream())
                .forEach(process.putArray("env")::add);
        ArrayNode groups = process.putObject("user")
                .put("uid", image.uid())
                .put("gid", image.gid())
                .putArray("additionalGids");
        Stream.concat(memberships().stream(), limits.groupsInside().stream()).forEach(groups::add);
        ObjectNode capabilities = process.putObject("capabilities");
        for (String set : image.uid() == 0 ? List.of("bounding", "effective", "permitted") : List.of("bounding")) {
            Stream.of(Podman.CAPABILITIES.split(","))
                    .map(name -> "CAP_" + name)
                    .forEach(capabilities.putArray(set)::add);
        }
    }

    private static void map(ObjectNode linux, String kind, IdRange.Extent extent) {
        linux.withArrayProperty(kind)
                .addObject()
                .put("containerID", extent.inside())
                .put("hostID", extent.host())
                .put("size", extent.count());
    }

    private void resources(ObjectNode resources) {
        ObjectNode cpu = resources
                .putObject("cpu")
                .put("cpus", limits.cores().stream().map(String::valueOf).collect(Collectors.joining(",")));
        if (limits.isYielding()) {
            cpu.put("shares", Podman.Limits.YIELDING_CPU_SHARES);
        }
        ObjectNode memory = resources.putObject("memory").put("limit", limits.memoryBytes());
        if (Cgroup.limitsSwap()) {
            memory.put("swap", limits.memoryBytes());
        }
        resources.putObject("pids").put("limit", limits.maxProcesses());
        ArrayNode devices = resources.putArray("devices");
        devices.addObject().put("allow", false).put("access", "rwm");
        for (Path device : limits.gpus().devices().values()) {
            describe(devices.addObject().put("allow", true).put("access", "rw"), device);
        }
    }

    /** Adds a device's type and numbers. */
    static void describe(ObjectNode entry, Path device) {
        long number = Vendor.deviceNumber(device);
        // The layout of Linux's dev_t.
        entry.put("type", "c")
                .put("major", number >> 8 & 0xfff)
                .put("minor", number & 0xff | number >> 12 & 0xffffff00L);
    }

    private void mounts(ArrayNode mounts) {
        mount(
                mounts,
                "tmpfs",
                "shm",
                "/dev/shm",
                List.of("nosuid", "nodev", "mode=1777", "size=" + limits.memoryBytes()));
        if (limits.network().isEmpty()) {
            mount(mounts, "sysfs", "sysfs", "/sys", READ_ONLY);
        }
        List<String> volumes = new ArrayList<>(start.volumes());
        Map<String, String> etc = Sandbox.etc(0, limits.names());
        for (String name : List.of("hosts", "resolv.conf")) {
            Disk.writePublic(folder.resolve(name), etc.get(name));
            volumes.add(folder.resolve(name) + ":/etc/" + name + ":ro");
        }
        for (String volume : volumes) {
            String[] parts = (volume + ":rw").split(":");
            bind(mounts, Path.of(parts[0]), parts[1], "rbind,nosuid,nodev," + parts[2]);
        }
        limits.gpus().devices().forEach((inside, host) -> bind(mounts, host, inside, "bind,nosuid"));
        mount(mounts, "cgroup", "cgroup", "/sys/fs/cgroup", READ_ONLY);
    }

    /** A user namespace may not drop a flag of the host's mount, as of a {@code noexec} /run, and runc before 1.2 does not keep it unasked. */
    private static void bind(ArrayNode mounts, Path host, String inside, String options) {
        Stream<String> locked = mountFlags(host).filter(flag -> flag.matches("ro|noexec"));
        mount(
                mounts,
                "bind",
                host.toString(),
                inside,
                Stream.concat(Stream.of(options.split(",")), locked).distinct().toList());
    }

    private static Stream<String> mountFlags(Path file) {
        Path real = GpuAccess.real(file);
        return Disk.text(Path.of("/proc/self/mounts"))
                .orElse("")
                .lines()
                .map(line -> line.split(" "))
                .filter(row ->
                        (real + "/").startsWith(row[1].replace("\\040", " ").replaceFirst("/?$", "/")))
                .reduce((outer, next) -> next[1].length() >= outer[1].length() ? next : outer)
                .stream()
                .flatMap(row -> Stream.of(row[3].split(",")));
    }

    static void mount(ArrayNode mounts, String type, String source, String inside, List<String> options) {
        options.forEach(mounts.addObject()
                .put("destination", inside)
                .put("type", type)
                .put("source", source)
                .putArray("options")::add);
    }

    /** The groups that list the image's user as a member, unless its {@code USER} names a group. */
    private List<Integer> memberships() {
        String name = rows("etc/passwd")
                .filter(row -> row[2].equals(Integer.toString(image.uid())))
                .map(row -> row[0])
                .findFirst()
                .orElse(":");
        return rows("etc/group")
                .filter(row -> !image.user().contains(":")
                        && row[2].matches("\\d{1,5}")
                        && List.of(row[3].split(",")).contains(name))
                .map(row -> Integer.valueOf(row[2]))
                .filter(gid -> gid < IdRange.IDS)
                .toList();
    }

    private Stream<String[]> rows(String table) {
        return Image.table(start.root(), table)
                .orElse("")
                .lines()
                .map(line -> line.split(":", -1))
                .filter(row -> row.length > 3);
    }
}
