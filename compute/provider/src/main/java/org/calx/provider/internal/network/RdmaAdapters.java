package org.calx.provider.internal.network;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;

/**
 * The host's RDMA adapters that jobs may use: InfiniBand, and RoCE if the provider allows it.
 *
 * @param agentFolder where that choice is kept
 */
public record RdmaAdapters(Tools tools, Path agentFolder) {
    /** Each adapter has a /16 of the shared address space 100.64.0.0/10. */
    private static final int FIRST_SUBNET = 64;

    /** RDMA bypasses the kernel and needs only ARP from it. The filters drop IP, which could reach the provider's hosts. */
    private static final String SET_UP = """
            tc qdisc add dev %1$s clsact
            for protocol in ip ipv6; do
              tc filter add dev %1$s egress protocol $protocol bpf direct-action bytecode '1,6 0 0 2'
            done
            ip address add 100.%2$d.%3$s/16 dev %1$s
            ip link set %1$s up
            ip rule add priority 10 to 100.%2$d.0.0/16 lookup main
            """;

    /** Saves whether jobs get RoCE adapters, and fails if they should but the host has none. */
    public void allowRoce(boolean isAllowed) {
        Disk.save(choice(), isAllowed);
        if (isAllowed && roceInterfaces().isEmpty()) {
            throw new ToolException("--roce needs a RoCE adapter in /dev/infiniband; load its driver and ib_uverbs");
        }
    }

    /** The device files for verbs, by their paths in a job. Those that manage the fabric are never among them. */
    public Map<String, Path> devices() {
        Map<String, Path> devices = new TreeMap<>();
        for (Path device : Disk.list(DriverRoot.of(tools).resolve("dev/infiniband"))) {
            if (hasLink(device, "InfiniBand")
                    || hasLink(device, "Ethernet")
                            && Disk.load(choice(), Boolean.class).orElse(false)) {
                devices.put("/dev/infiniband/" + device.getFileName(), device);
            }
        }
        return devices;
    }

    /** Gives a job a macvlan on each RoCE adapter, since a process sees only the RoCE addresses of its own network namespace. */
    public void attach(Path namespace, PrivateNetwork network) {
        String host = network.hosts().get(network.rank()).split("\\.", 3)[2];
        List<String> parents = roceInterfaces();
        for (int index = 0; index < parents.size(); index++) {
            String name = "roce" + index;
            String link = "link add %s link %s netns \"%s\" type macvlan\n";
            tools.run(List.of("ip", "-batch", "-"), link.formatted(name, parents.get(index), namespace));
            tools.run(
                    List.of("nsenter", "--net=" + namespace, "sh", "-e"),
                    SET_UP.formatted(name, FIRST_SUBNET + index, host));
        }
    }

    private List<String> roceInterfaces() {
        return devices().values().stream()
                .filter(device -> hasLink(device, "Ethernet"))
                .flatMap(device -> readPort(device, "gid_attrs/ndevs/0").stream())
                .sorted()
                .toList();
    }

    private boolean hasLink(Path device, String layer) {
        return readPort(device, "link_layer").equals(Optional.of(layer));
    }

    private Optional<String> readPort(Path device, String attribute) {
        Path classes = DriverRoot.of(tools).resolve("sys/class");
        return Disk.text(classes.resolve("infiniband_verbs/" + device.getFileName() + "/ibdev"))
                .flatMap(name -> Disk.text(classes.resolve("infiniband/" + name + "/ports/1/" + attribute)));
    }

    private Path choice() {
        return agentFolder.resolve("roce.json");
    }
}
