package org.calx.gateway.apidoc;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpRules;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.calx.gateway.contract.Contract;
import org.calx.service.method.ServiceDeclaration;

/** Serves each {@link ApiDocument}. It is rendered on the first request, and again only when a service's declarations change. */
public final class ApiRoutes {
    private final Set<String> ownMethods;
    private final Supplier<List<ServiceDeclaration>> services;
    private final Map<ApiDocument, byte[]> rendered = new EnumMap<>(ApiDocument.class);
    private List<ServiceDeclaration> renderedFor = List.of();

    /** @param ownMethods the names of the gateway's own methods that this venue has */
    public ApiRoutes(Set<String> ownMethods, Supplier<List<ServiceDeclaration>> services) {
        this.ownMethods = ownMethods;
        this.services = services;
    }

    /** Adds the routes. They need no sign-in. */
    public void route(HttpRules rules) {
        for (ApiDocument document : ApiDocument.values()) {
            rules.get(document.path(), (request, response) -> response.header(
                            HeaderNames.CONTENT_TYPE, document.contentType())
                    .header(HeaderNames.CACHE_CONTROL, "no-cache")
                    .header("X-Content-Type-Options", "nosniff")
                    .header(
                            "Content-Security-Policy",
                            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
                    .send(bytes(document)));
        }
    }

    private synchronized byte[] bytes(ApiDocument document) {
        List<ServiceDeclaration> current = services.get();
        if (!current.equals(renderedFor)) {
            rendered.clear();
            renderedFor = current;
        }
        return rendered.computeIfAbsent(document, unused -> document.write(Contract.of(ownMethods, current))
                .getBytes(StandardCharsets.UTF_8));
    }
}
