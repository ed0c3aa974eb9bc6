package org.calx.venue.internal;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.calx.support.internal.tls.HostKeys;
import org.calx.venue.VenueFolder;

/** The certificates with which the hosts of a venue prove who they are. */
public final class HostCertificates {
    private HostCertificates() {}

    /**
     * Gives a host its certificate, and the authority with which it renews that and issues others. Creates the authority if the issuer has
     * none. The issuer gets its own certificate when it next starts with more than one host.
     *
     * @param targetFolder the host's venue folder, which need not exist; the files go into its {@code keys}
     * @param host its address or name, as in {@code nodes}
     * @throws org.calx.app.UserError if a file cannot be read or written
     */
    public static synchronized void issue(VenueFolder issuer, Path targetFolder, String host) {
        Instant now = Instant.now();
        HostKeys own = new HostKeys(issuer.path());
        HostKeys target = new HostKeys(targetFolder);
        own.ensureAuthority(now);
        own.copyAuthorityTo(target);
        target.issue(List.of(host), now);
    }
}
