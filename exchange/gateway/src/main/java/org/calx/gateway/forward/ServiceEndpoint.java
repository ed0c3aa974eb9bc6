package org.calx.gateway.forward;

import java.net.URI;
import java.util.List;
import org.calx.service.method.ServiceDeclaration;
import org.calx.service.method.Wire;

/**
 * Where a service is.
 *
 * @param name the namespace of its methods and channels
 * @param urls its instances, such as {@code http://10.0.0.5:9100}; the gateway uses whichever is active
 * @param token the secret shared with it
 */
public record ServiceEndpoint(String name, List<URI> urls, String token) {

    /** @throws IllegalArgumentException if the name, a URL or the token is unusable */
    public ServiceEndpoint {
        ServiceDeclaration.checkName(name);
        Wire.checkToken(token);
        urls = List.copyOf(urls);
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("a service needs at least one URL, such as http://127.0.0.1:9100");
        }
        for (URI url : urls) {
            if (url.getHost() == null || !url.toString().matches("https?://[^/?#@]+/?")) {
                throw new IllegalArgumentException(
                        "a service's URL must be http://HOST:PORT without a path, not " + url);
            }
        }
    }

    /** Without the token. */
    @Override
    public String toString() {
        return name + " at " + urls;
    }
}
