package org.calx.fix;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.GatewaySettings;
import org.calx.app.config.HostPort;
import org.calx.gateway.web.TlsFiles;

/**
 * How a gateway accepts FIX. Reading the settings loads no FIX engine.
 *
 * @param address where it listens; port 0 for any free one
 * @param compId the venue's CompID
 * @param folder where sessions are stored; for one gateway only
 * @param tls its certificate; empty for plain TCP
 */
public record FixSettings(HostPort address, String compId, Path folder, Optional<TlsFiles> tls) {
    public static final String DEFAULT_COMP_ID = "CALX";

    /** The keys of the section {@code fix}. */
    static final Set<String> KEYS = Set.of("address", "comp-id", "folder");

    /** Plain TCP on this machine alone. */
    public static FixSettings local(int port, Path folder) {
        return new FixSettings(new HostPort("127.0.0.1", port), DEFAULT_COMP_ID, folder, Optional.empty());
    }

    /** The section {@code fix} of a gateway's file; empty without one. @throws UserError if it is wrong */
    public static Optional<FixSettings> read(Path file) {
        ConfigFile config = ConfigFile.readWithAnyKeys(file);
        if (!config.has("fix")) {
            return Optional.empty();
        }
        config.refuseUnknown("fix", KEYS);
        String compId = config.text("fix.comp-id", DEFAULT_COMP_ID);
        if (!compId.matches("[A-Za-z0-9._-]{1,32}")) {
            throw config.wrong("fix.comp-id", "must be 1 to 32 letters, digits, dots, hyphens or underscores");
        }
        Path folder = config.optionalPath("fix.folder").orElseGet(() -> config.beside("fix-" + config.text("sender")));
        HostPort address = config.address("fix.address");
        Optional<TlsFiles> tls = GatewaySettings.tls(file);
        if (tls.isEmpty() && !GatewaySettings.exposure(file).allowsPlainCredentialsOn(address.host())) {
            throw config.wrong(
                    "fix.address", "is public and would carry secrets unencrypted; add tls, or insecure-http = true");
        }
        return Optional.of(new FixSettings(address, compId, folder, tls));
    }
}
