package org.calx.protocols.venue;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenuePort;
import org.calx.connect.internal.rpc.Contract;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.connect.internal.rpc.Rates;
import org.calx.connect.internal.rpc.RpcAdapter;
import tools.jackson.databind.JsonNode;

/** The venue types {@code calx} and {@code deribit}. */
public abstract sealed class RpcVenues implements VenueFactory {
    /** A Calx gateway. */
    public static final class Calx extends RpcVenues {
        @Override
        public String type() {
            return "calx";
        }
    }

    /** A venue with Deribit's API, version 2. */
    public static final class Deribit extends RpcVenues {
        @Override
        public String type() {
            return "deribit";
        }
    }

    @Override
    public Set<String> configKeys() {
        return Set.of(
                "url",
                "binary",
                "key",
                "secret",
                "cancel-on-disconnect",
                "follow",
                "products",
                "client-keys",
                "rate-limit",
                "burst",
                OrderNames.KEY);
    }

    @Override
    public VenuePort create(ConfigFile config, String section, Path folder) {
        List<URI> urls = urls(config, section + ".url");
        String secret = config.text(section + ".secret");
        if (secret.isEmpty()) {
            throw config.wrong(section + ".secret", "must not be empty");
        }
        boolean isCalx = this instanceof Calx;
        URI socket = Gateway.pack(urls, binaries(config, section + ".binary", urls.size()));
        return new RpcVenue(
                new RpcVenue.Settings(
                        section,
                        isCalx,
                        new RpcAdapter.Login(socket, config.text(section + ".key"), secret, true),
                        config.yes(section + ".cancel-on-disconnect", true),
                        follow(config, section),
                        config.optionalPath(section + ".client-keys").orElse(null)),
                OrderNames.read(config, section),
                new Rates(
                        VenueSettings.rateLimit(config, section, isCalx ? Rates.CALX_DEFAULT : Rates.DERIBIT_DEFAULT)));
    }

    private static List<URI> urls(ConfigFile config, String key) {
        List<URI> urls = new ArrayList<>();
        for (String url : config.has(key) && config.isList(key) ? config.texts(key) : List.of(config.text(key))) {
            if (!url.matches("(http|ws)s?://([\\w.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?(/[\\w/.-]*)?")) {
                throw config.wrong(key, "must be like https://HOST:PORT or wss://HOST/ws/api/v2");
            }
            URI address = URI.create(url.replaceFirst("^http", "ws"));
            urls.add(address.getPath().length() > 1 ? address : address.resolve("/ws/api/v2"));
        }
        if (urls.isEmpty()) {
            throw config.wrong(key, "must not be empty");
        }
        return urls;
    }

    private List<String> binaries(ConfigFile config, String key, int gateways) {
        if (!config.has(key)) {
            return List.of();
        }
        if (!(this instanceof Calx)) {
            throw config.wrong(key, "needs a calx venue");
        }
        List<?> ports = config.isList(key) ? config.addresses(key) : List.of(config.address(key));
        if (ports.size() != gateways) {
            throw config.wrong(key, "must have one address for each url");
        }
        return ports.stream().map(Object::toString).toList();
    }

    private CalxFollower.Settings follow(ConfigFile config, String section) {
        String at = section + ".";
        if (!config.yes(at + "follow", false)) {
            for (String key : List.of("products", "client-keys")) {
                if (config.has(at + key)) {
                    throw config.wrong(at + key, "needs follow = true");
                }
            }
            return null;
        }
        if (!(this instanceof Calx) || section.endsWith(".spare-feed")) {
            throw config.wrong(at + "follow", "needs the main connection of a calx venue");
        }
        for (String key : List.of("taker-fee", "maker-fee", "spare-feed")) {
            if (config.has(at + key) && !config.has(at + "listings")) {
                throw config.wrong(at + key, "applies only to the instruments under listings");
            }
        }
        return new CalxFollower.Settings(
                config.text(at + "currency", config.text("currency", "USD")), config.texts(at + "products"));
    }

    /** Whether a broker that follows a Calx venue takes up this row of {@code public/get_instruments}. */
    public static boolean isFollowable(JsonNode instrument) {
        return RpcRows.series(new Contract(instrument)).isPresent();
    }
}
