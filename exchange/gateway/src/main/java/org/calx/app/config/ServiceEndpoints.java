package org.calx.app.config;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.calx.gateway.forward.ServiceEndpoint;

/** The {@code services} section of a gateway's configuration: the services whose methods and channels it forwards. */
public final class ServiceEndpoints {
    private static final String SECTION = "services";

    private ServiceEndpoints() {}

    /** Reads the section, sorted by name. @throws org.calx.app.UserError if it is wrong or a token cannot be read */
    public static List<ServiceEndpoint> read(Path gatewayFile) {
        ConfigFile config = ConfigFile.readWithAnyKeys(gatewayFile);
        return config.has(SECTION)
                ? config.names(SECTION).stream()
                        .sorted()
                        .map(name -> read(config, name))
                        .toList()
                : List.of();
    }

    private static ServiceEndpoint read(ConfigFile config, String name) {
        String place = ConfigUtil.joinPath(SECTION, name);
        config.refuseUnknown(place, Set.of("urls", "token-file"));
        Path tokenFile = config.path(place + ".token-file");
        try {
            List<URI> urls =
                    config.texts(place + ".urls").stream().map(URI::create).toList();
            return new ServiceEndpoint(name, urls, Files.readString(tokenFile).strip());
        } catch (IOException e) {
            throw config.wrong(place + ".token-file", "names " + tokenFile + ", which cannot be read as text");
        } catch (IllegalArgumentException e) {
            throw config.wrong(place, "is wrong: " + e.getMessage());
        }
    }
}
