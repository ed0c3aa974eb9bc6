package org.calx.provider.internal.network;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;

/** The host's InfiniBand adapters. RoCE is left out, because its addresses work only in the host's network namespace. */
public final class InfiniBand {
    private InfiniBand() {}

    /** The device files for verbs, by their paths in a job. Those that manage the fabric are never among them. */
    public static Map<String, Path> devices(Tools tools) {
        Path root = DriverRoot.of(tools);
        Map<String, Path> devices = new TreeMap<>();
        for (Path device : Disk.list(root.resolve("dev/infiniband"))) {
            Disk.text(root.resolve("sys/class/infiniband_verbs/" + device.getFileName() + "/ibdev"))
                    .flatMap(name -> Disk.text(root.resolve("sys/class/infiniband/" + name + "/ports/1/link_layer")))
                    .filter("InfiniBand"::equals)
                    .ifPresent(_ -> devices.put("/" + root.relativize(device), device));
        }
        return devices;
    }
}
