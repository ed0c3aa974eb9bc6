package org.calx.broker.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.broker.client.ClientProtocol;
import org.calx.broker.http.HttpSettings;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.ClientTerm;
import org.calx.broker.internal.office.OfficeRules;
import org.calx.broker.setup.Setup;
import org.calx.broker.setup.SetupReader;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenuePort;
import org.calx.gateway.rate.Rate;

/**
 * A broker's configuration file, checked in full.
 *
 * @param secrets by client, with the operator's under {@link #OPERATOR}
 * @param ports by venue; none has connected
 * @param spareFeeds by venue, for those that have one
 */
public record BrokerConfig(
        ConfigFile file,
        Path folder,
        boolean syncs,
        HttpSettings http,
        Rate rate,
        Setup setup,
        Map<String, String> secrets,
        Map<String, VenuePort> ports,
        Map<String, VenuePort> spareFeeds,
        List<ClientProtocol> protocols) {
    /** The name with which the broker's staff sign in. */
    public static final String OPERATOR = "operator";

    private static final Set<String> KEYS = Set.of(
            "data",
            "sync",
            "http",
            "tls",
            "insecure-http",
            "rate-limit",
            "burst",
            "operator-secret",
            "protocols",
            "office");
    private static final int MAX_RATE = 1_000_000;
    private static final int MIN_SECRET_LENGTH = 16;
    private static final int MICRO_DIGITS = 6;
    private static final long MIN_CONFIDENCE_PPM = 900_000;
    private static final long MAX_CONFIDENCE_PPM = 999_000;

    /** @throws UserError naming the file, line and key of a mistake */
    public static BrokerConfig read(Path path) {
        if (!Files.isRegularFile(path)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + path);
        }
        ConfigFile file = ConfigFile.read(path, union(KEYS, SetupReader.KEYS));
        Path folder = file.beside(file.text("data", "broker-data"));
        Map<String, VenuePort> ports = new TreeMap<>();
        Setup setup = SetupReader.read(file, name -> ports.computeIfAbsent(
                        name,
                        _ -> port(
                                file,
                                SetupReader.path("venues", name),
                                SetupReader.VENUE_KEYS,
                                folder.resolve("venues").resolve(name)))
                .features());
        // Only checked here, because this record has no place for it.
        laterPolicy(file);
        exitRules(file);
        OfficeRules.read(file);
        Map<String, VenuePort> spareFeeds = new TreeMap<>();
        for (String name : ports.keySet()) {
            String section = SetupReader.path("venues", name) + ".spare-feed";
            if (file.has(section)) {
                spareFeeds.put(
                        name,
                        port(
                                file,
                                section,
                                Set.of("type"),
                                folder.resolve("spare-feeds").resolve(name)));
            }
        }
        Map<String, String> secrets = new TreeMap<>(Map.of(OPERATOR, secret(file, "operator-secret")));
        for (Setup.Client client : setup.clients()) {
            String key = SetupReader.path("clients", client.name()) + ".secret";
            if (file.has(key)) {
                secrets.put(client.name(), secret(file, key));
            }
        }
        Rate rate = new Rate(file.whole("burst", 1, MAX_RATE, 500), file.whole("rate-limit", 1, MAX_RATE, 200));
        return new BrokerConfig(
                file,
                folder,
                file.yes("sync", true),
                HttpSettings.read(file),
                rate,
                setup,
                secrets,
                ports,
                spareFeeds,
                protocols(file));
    }

    /** The keys of {@code policy} that a {@link Setup} has no place for. */
    static Change.Policy laterPolicy(ConfigFile file) {
        String limit = "policy.var-limit";
        String confidence = "policy.var-confidence";
        if (file.has(confidence) && !file.has(limit)) {
            throw file.wrong(confidence, "needs var-limit");
        }
        return new Change.Policy(
                file.has(limit) ? file.decimal(limit, MICRO_DIGITS, 1, ClientTerm.CREDIT_LINE.max) : 0,
                file.has(confidence)
                        ? file.decimal(confidence, MICRO_DIGITS, MIN_CONFIDENCE_PPM, MAX_CONFIDENCE_PPM)
                        : Change.Policy.DEFAULT.varConfidencePpm());
    }

    static Change.ExitRules exitRules(ConfigFile file) {
        return new Change.ExitRules(file.yes("policy.house-fills-exits", false));
    }

    private static String secret(ConfigFile file, String key) {
        String secret = file.text(key);
        if (secret.length() < MIN_SECRET_LENGTH) {
            throw file.wrong(key, "must have at least " + MIN_SECRET_LENGTH + " characters");
        }
        return secret;
    }

    private static VenuePort port(ConfigFile file, String section, Set<String> keys, Path folder) {
        Map<String, VenueFactory> types = new TreeMap<>();
        ServiceLoader.load(VenueFactory.class).forEach(factory -> types.put(factory.type(), factory));
        VenueFactory factory = types.get(file.text(section + ".type"));
        if (factory == null) {
            throw file.wrong(section + ".type", "must be one of " + String.join(", ", types.keySet()));
        }
        file.refuseUnknown(section, union(keys, factory.configKeys()));
        return factory.create(file, section, folder);
    }

    private static List<ClientProtocol> protocols(ConfigFile file) {
        if (!file.has("protocols")) {
            return List.of();
        }
        List<ClientProtocol> all = ServiceLoader.load(ClientProtocol.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        file.refuseUnknown("protocols", all.stream().map(ClientProtocol::name).collect(Collectors.toSet()));
        List<ClientProtocol> chosen = all.stream()
                .filter(protocol -> file.has("protocols." + protocol.name()))
                .toList();
        chosen.forEach(protocol -> file.refuseUnknown("protocols." + protocol.name(), protocol.configKeys()));
        return chosen;
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "the broker in " + folder;
    }
}
