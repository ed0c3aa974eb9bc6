package org.calx.acceptance.sdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.InProcessExchange;
import org.calx.service.Connection;
import org.calx.service.ServiceConfig;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ServiceApi;
import org.calx.service.method.ServiceDeclaration;

/** The methods and channels of every registered service, read from services that are built but never started. */
public final class DeclaredServices {
    private DeclaredServices() {}

    /** @param folder for the services' configuration */
    public static List<ServiceDeclaration> all(Path folder) throws IOException {
        List<ServiceDeclaration> declarations = new ArrayList<>();
        InProcessExchange exchange = new InProcessExchange();
        for (ServiceProvider provider : ServiceProvider.all()) {
            Path file = Files.writeString(folder.resolve(provider.name() + ".conf"), "");
            try (ServiceRuntime runtime = new ServiceRuntime(
                    Connection.of(exchange, exchange::feed),
                    1,
                    null,
                    ServiceConfig.DEFAULT_TIMING,
                    provider.detail())) {
                ServiceApi api = new ServiceApi(provider.name());
                provider.create(runtime, api, ConfigFile.readWithAnyKeys(file));
                declarations.add(api.declaration());
            }
        }
        return declarations;
    }
}
