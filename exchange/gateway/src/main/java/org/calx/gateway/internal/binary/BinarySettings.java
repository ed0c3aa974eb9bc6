package org.calx.gateway.internal.binary;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.BinaryOptions;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.GatewaySettings;
import org.calx.app.config.HostPort;
import org.calx.gateway.web.TlsFiles;

/** How a gateway serves the binary protocol. @param address where it listens; port 0 for any free one */
public record BinarySettings(HostPort address, Optional<TlsFiles> tls, BinaryOptions options) {
    private static final Set<String> KEYS =
            Set.of("address", "history", "multicast", "multicast-interface", "multicast-ttl");
    private static final int HEAP_PARTS = 8;

    /** Plain TCP on this machine alone. */
    public static BinarySettings local(int port) {
        return new BinarySettings(
                new HostPort("127.0.0.1", port),
                Optional.empty(),
                new BinaryOptions(BinaryOptions.DEFAULT_HISTORY_BYTES, Optional.empty()));
    }

    /** The section {@code binary} of a gateway's file; empty without one. @throws org.calx.app.UserError if it is wrong */
    public static Optional<BinarySettings> read(Path file) {
        ConfigFile config = ConfigFile.readWithAnyKeys(file);
        if (!config.has("binary")) {
            return Optional.empty();
        }
        config.refuseUnknown("binary", KEYS);
        HostPort address = config.address("binary.address");
        Optional<TlsFiles> tls = GatewaySettings.tls(file);
        if (tls.isEmpty() && !GatewaySettings.exposure(file).allowsPlainCredentialsOn(address.host())) {
            throw config.wrong(
                    "binary.address",
                    "is public and would carry secrets unencrypted; add tls, or insecure-http = true");
        }
        BinaryOptions options = BinaryOptions.read(config);
        if (config.has("binary.history")
                && options.historyBytes() > Runtime.getRuntime().maxMemory() / HEAP_PARTS) {
            throw config.wrong("binary.history", "must be at most an eighth of the heap");
        }
        return Optional.of(new BinarySettings(address, tls, options));
    }
}
