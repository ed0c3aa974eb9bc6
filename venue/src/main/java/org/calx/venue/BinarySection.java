package org.calx.venue;

import java.util.Optional;
import java.util.Set;
import org.calx.app.config.BinaryOptions;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.venue.folder.LiveMark;

/** The section {@code binary} of {@code venue.conf}: the gateways' port for binary order entry and market data. */
public final class BinarySection {
    static final Set<String> KEYS =
            Set.of("enabled", "address", "history", "multicast", "multicast-interface", "multicast-ttl");

    private static final String SECTION = "binary";
    private static final String ADDRESS = "binary.address";

    private BinarySection() {}

    /** @throws org.calx.app.UserError if it is wrong */
    static void check(ConfigFile file) {
        if (file.has(SECTION)) {
            file.refuseUnknown(SECTION, KEYS);
        }
        if (isEnabled(file)) {
            if (file.has(ADDRESS)) {
                VenueFile.requireEncrypted(file, ADDRESS, file.address(ADDRESS));
            }
            BinaryOptions.read(file);
        }
    }

    /** Where the gateway beside a node listens; empty if the port is off. */
    public static Optional<HostPort> address(VenueFolder folder, Deployment deployment, int node) {
        ConfigFile file = Deployment.atThisSite(folder);
        if (!isEnabled(file)) {
            return Optional.empty();
        }
        if (!file.has(ADDRESS)) {
            return Optional.of(new HostPort(deployment.loopback(node), VenuePorts.binary(deployment, node)));
        }
        HostPort first = file.address(ADDRESS);
        return Optional.of(new HostPort(first.host(), first.port() == 0 ? 0 : first.port() + node));
    }

    /** Its part of a gateway's file. A copy of the venue sends nothing to the group of the real one. */
    static String gatewayText(VenueFolder folder, Deployment deployment, int node) {
        Set<String> passed = LiveMark.isCopy(folder)
                ? Set.of("history")
                : Set.of("history", "multicast", "multicast-interface", "multicast-ttl");
        return address(folder, deployment, node)
                .map(address -> "binary {\naddress = \"%s\"\n%s}\n"
                        .formatted(address, Deployment.atThisSite(folder).render(SECTION, passed)))
                .orElse("");
    }

    private static boolean isEnabled(ConfigFile file) {
        return file.has(SECTION) && file.yes("binary.enabled", true);
    }
}
