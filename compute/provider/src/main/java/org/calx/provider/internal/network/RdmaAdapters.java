package org.calx.provider.internal.network;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;

/**
 * The host's RDMA adapters that jobs may use: those that the provider names. Without names, InfiniBand, and RoCE if the provider allows it.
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

    /** In the product data of the bridge through which a board manages its NVSwitches. */
    private static final String SWITCH_MANAGER = "SMDL=SW_MNG";

    private static final int MAX_PRODUCT_DATA_BYTES = 2_048;

    /** Saves the only adapters that jobs get, and fails if the host lacks one. An empty list leaves the choice to {@link #allowRoce}. */
    public void name(List<String> names) {
        List<String> present = usable().map(this::nameOf).toList();
        names.stream().filter(name -> !present.contains(name)).findFirst().ifPresent(name -> {
            throw new ToolException("--rdma names " + name + ", but the adapters that jobs can get are " + present);
        });
        Disk.folder(agentFolder, "rwx------");
        Disk.save(namesFile(), names);
    }

    /** The adapters that the provider has named. */
    public List<String> names() {
        return Disk.load(namesFile(), String[].class).map(List::of).orElse(List.of());
    }

    /** Saves whether jobs get RoCE adapters, and fails if they should but the host has none. */
    public void allowRoce(boolean isAllowed) {
        Disk.save(choice(), isAllowed);
        if (isAllowed && roceInterfaces().isEmpty()) {
            throw new ToolException("--roce needs a RoCE adapter in /dev/infiniband; load its driver and ib_uverbs");
        }
    }

    /** The device files for verbs, by their paths in a job. Those that manage the fabric are never among them. */
    public Map<String, Path> devices() {
        List<String> names = names();
        boolean hasRoce = Disk.load(choice(), Boolean.class).orElse(false);
        Map<String, Path> devices = new TreeMap<>();
        usable().filter(device ->
                        names.isEmpty() ? hasRoce || hasLink(device, "InfiniBand") : names.contains(nameOf(device)))
                .forEach(device -> devices.put("/dev/infiniband/" + device.getFileName(), device));
        return devices;
    }

    private Stream<Path> usable() {
        return Disk.list(DriverRoot.of(tools).resolve("dev/infiniband")).stream()
                .filter(device -> hasLink(device, "InfiniBand") || hasLink(device, "Ethernet"))
                .filter(device -> !managesSwitches(device));
    }

    private boolean managesSwitches(Path device) {
        try {
            byte[] data = Disk.read(attribute(device, "device/vpd"), 0, MAX_PRODUCT_DATA_BYTES);
            return new String(data, StandardCharsets.ISO_8859_1).contains(SWITCH_MANAGER);
        } catch (ToolException hasNoProductData) {
            return false;
        }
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
        return Disk.text(attribute(device, "ports/1/" + attribute));
    }

    private Path attribute(Path device, String path) {
        return DriverRoot.of(tools).resolve("sys/class/infiniband/" + nameOf(device) + "/" + path);
    }

    /** As {@code ibv_devices} prints it; empty for a device that is not for verbs. */
    private String nameOf(Path device) {
        Path file = DriverRoot.of(tools).resolve("sys/class/infiniband_verbs/" + device.getFileName() + "/ibdev");
        return Disk.text(file).orElse("");
    }

    private Path namesFile() {
        return agentFolder.resolve("rdma.json");
    }

    private Path choice() {
        return agentFolder.resolve("roce.json");
    }
}
