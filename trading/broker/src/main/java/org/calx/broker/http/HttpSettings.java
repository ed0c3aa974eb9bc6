package org.calx.broker.http;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.CertificateFiles;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;

/** Where and how the API listens. */
public record HttpSettings(HostPort address, Optional<CertificateFiles> tls) {
    /** @throws org.calx.app.UserError if the certificate cannot be used, or secrets would leave the machine unencrypted */
    public static HttpSettings read(ConfigFile file) {
        HostPort address = file.has("http") ? file.address("http") : new HostPort("127.0.0.1", 8090);
        boolean insecure = file.yes("insecure-http", false);
        if (file.has("tls")) {
            file.refuseUnknown("tls", Set.of("certificate", "key"));
            return new HttpSettings(address, Optional.of(CertificateFiles.checked(file, "tls")));
        }
        InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
        if (!insecure && !resolved.isUnresolved() && !resolved.getAddress().isLoopbackAddress()) {
            throw file.wrong(
                    "http",
                    "is public and would carry secrets unencrypted; add tls { certificate, key }, or insecure-http = true");
        }
        return new HttpSettings(address, Optional.empty());
    }

    /** {@code http} or {@code https}. */
    public String scheme() {
        return tls.isPresent() ? "https" : "http";
    }
}
