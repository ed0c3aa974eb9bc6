package org.calx.venue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.api.client.SigningKey;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.service.ServiceProvider;

/**
 * A {@link ServiceProvider} that {@code venue.conf} enables under {@code services.NAME}. It runs beside the first node.
 *
 * @param sender also names its process and its files
 * @param port of its API, followed by that of its admin endpoint; 0 for two of the node's spare ports
 * @param index its place among the services that use spare ports
 * @param settings its store and its own keys, as text of its configuration file
 * @param accounts the accounts that it trades itself
 */
public record RegisteredService(
        String name,
        VenueSender sender,
        int port,
        int index,
        String settings,
        List<ServiceProvider.OwnAccount> accounts) {
    private static final int MIN_SENDER = 10;
    private static final int MAX_SENDER = 89;
    private static final int MAX_PORT = 65_534;
    private static final int FIRST_SPARE_PORT = 11;
    private static final int MAX_ON_SPARE_PORTS = 4;

    /** The enabled ones of these providers. @throws UserError naming the key that is wrong */
    static List<RegisteredService> read(ConfigFile file, List<ServiceProvider> providers) {
        List<RegisteredService> services = new ArrayList<>();
        // Spare ports go from the highest sender down, so a service that is added with a lower one moves no other.
        Comparator<ServiceProvider> bySender = Comparator.comparingInt(provider -> senderOf(file, provider));
        for (ServiceProvider provider :
                providers.stream().sorted(bySender.reversed()).toList()) {
            String section = "services." + provider.name();
            if (file.has(section)) {
                Set<String> keys = new HashSet<>(provider.configKeys());
                keys.addAll(Set.of("enabled", "sender", "port"));
                keys.addAll(provider.migrations().isEmpty() ? Set.of() : Set.of("store"));
                file.refuseUnknown(section, keys);
                if (file.yes(section + ".enabled", true)) {
                    services.add(read(file, section, provider, services));
                }
            }
        }
        return List.copyOf(services);
    }

    private static int senderOf(ConfigFile file, ServiceProvider provider) {
        return file.whole("services." + provider.name() + ".sender", MIN_SENDER, MAX_SENDER, 0);
    }

    private static RegisteredService read(
            ConfigFile file, String section, ServiceProvider provider, List<RegisteredService> earlier) {
        int id = file.whole(section + ".sender", MIN_SENDER, MAX_SENDER);
        for (RegisteredService other : earlier) {
            if (other.sender.id() == id) {
                throw file.wrong(section + ".sender", "is also that of " + other.name + "; choose another number");
            }
        }
        int port = file.whole(section + ".port", 1, MAX_PORT, 0);
        int index = (int) earlier.stream().filter(other -> other.port == 0).count();
        if (port == 0 && index >= MAX_ON_SPARE_PORTS) {
            throw file.wrong(section, "needs a port, since " + MAX_ON_SPARE_PORTS + " services use the spare ones");
        }
        String settings = file.render(section, provider.configKeys());
        if (!provider.migrations().isEmpty()) {
            String store = file.text(section + ".store", "services/" + provider.name() + ".db");
            String located = store.contains(":") ? store : file.beside(store).toString();
            settings += "store = " + ConfigUtil.quoteString(located) + "\n";
        }
        VenueSender sender = new VenueSender("service-" + provider.name(), id, provider.role(), provider.privileges());
        return new RegisteredService(
                provider.name(), sender, port, index, settings, provider.accounts(file, section + "."));
    }

    /** Its store: an absolute path or a URL; empty for a service without one. */
    public Optional<String> store() {
        Config config = ConfigFactory.parseString(settings);
        return config.hasPath("store") ? Optional.of(config.getString("store")) : Optional.empty();
    }

    /** Where gateways call it. */
    HostPort api(Deployment deployment) {
        int spare = deployment.nodes().getFirst().basePort() + FIRST_SPARE_PORT + 2 * index;
        return new HostPort(deployment.nodes().getFirst().host(), port == 0 ? spare : port);
    }

    HostPort admin(Deployment deployment) {
        return new HostPort(api(deployment).host(), api(deployment).port() + 1);
    }

    /** The keys of its configuration file beyond those of every client. */
    String configText(Deployment deployment) {
        return "api = \"%s\"\n%s\n%s".formatted(api(deployment), tokenKey(), settings);
    }

    /** Its entry in a gateway's configuration file. */
    String gatewayText(Deployment deployment) {
        return "services.%s { urls = [\"http://%s\"], %s }\n".formatted(name, api(deployment), tokenKey());
    }

    private String tokenKey() {
        return "token-file = \"../keys/" + sender.name() + ".token\"";
    }

    /** Creates its signing key if it needs one and has none. */
    void createKey(VenueFolder folder) {
        try {
            if (sender.role().signs()) {
                SigningKey.open(folder.key(sender.name()));
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "the key of " + name + " cannot be created: " + e.getMessage(), e);
        }
    }

    /** Writes the {@link #token}. */
    void writeToken(VenueFolder folder) {
        VenueFolder.write(folder.keys().resolve(sender.name() + ".token"), token(folder) + "\n");
    }

    /** The secret that it shares with the gateways. It derives from the master key, so every machine gets the same. */
    String token(VenueFolder folder) {
        return folder.secret("service token " + name);
    }
}
