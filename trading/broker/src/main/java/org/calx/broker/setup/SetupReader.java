package org.calx.broker.setup;

import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.calx.app.config.ConfigFile;
import org.calx.broker.client.Instrument;
import org.calx.broker.venue.VenuePort;

/** Reads the sections of a broker's configuration file that its decisions depend on. */
public final class SetupReader {
    /** The top-level keys that it reads. */
    public static final Set<String> KEYS = Set.of("currency", "rates", "instruments", "venues", "clients", "policy");

    /** The keys of every venue, whatever its type. */
    public static final Set<String> VENUE_KEYS =
            Set.of("type", "currency", "latency", "dark", "taker-fee", "maker-fee", "listings", "spare-feed");

    private static final Set<String> INSTRUMENT_KEYS =
            Set.of("currency", "units-per-lot", "tick", "margin", "hedge-limit", "volume-curve", "substitutes");
    private static final Set<String> LISTING_KEYS =
            Set.of("symbol", "lot-size", "price-scale", "tick", "taker-fee", "maker-fee");
    private static final Set<String> CLIENT_KEYS = Set.of(
            "secret",
            "manager",
            "credit-line",
            "max-order-lots",
            "max-order-value",
            "max-position-lots",
            "max-open-orders",
            "price-band-percent",
            "commission-per-lot",
            "commission-bps",
            "min-commission",
            "markup-bps");
    private static final Set<String> POLICY_KEYS = Set.of(
            "timeout",
            "lost-after",
            "reconcile-every",
            "exposure",
            "freeze-percent",
            "day-ends",
            "house-fills-exits",
            "var-limit",
            "var-confidence",
            "deviation-percent",
            "stale-after",
            "reopen-after",
            "anti-sniping",
            "max-books-per-second");
    private static final long MILLION = 1_000_000;
    private static final long MAX_PRICE_MICROS = 10 * MILLION * MILLION;
    private static final long MAX_AMOUNT_MICROS = 10_000 * MILLION * MILLION;
    private static final int MAX_LOTS = 100_000_000;
    private static final int MAX_VENUES = 64;
    private static final int MICRO_DIGITS = 6;
    private static final int NANO_DIGITS = 9;
    private static final int PERCENT_DIGITS = 4;
    private static final int BPS_DIGITS = 2;

    private final ConfigFile file;
    private final String currency;
    private final Map<String, Long> rateNanos = new TreeMap<>();
    private final Map<String, Setup.Product> products = new TreeMap<>();

    private SetupReader(ConfigFile file) {
        this.file = file;
        currency = file.text("currency", "USD");
        if (!currency.matches("[A-Z]{3,5}")) {
            throw file.wrong("currency", "must be a currency code, such as USD");
        }
        for (String name : names("rates", "[A-Z]{3,5}", "a currency code")) {
            rateNanos.put(name, file.decimal(path("rates", name), NANO_DIGITS, 1, MILLION * Setup.ONE_NANOS));
        }
        rateNanos.put(currency, Setup.ONE_NANOS);
    }

    /**
     * @param features what each venue offers, by its name
     * @throws UserError naming the file, line and key of a mistake
     */
    public static Setup read(ConfigFile file, Function<String, Set<VenuePort.Feature>> features) {
        SetupReader reader = new SetupReader(file);
        for (String name : reader.names("instruments", "[\\w.-]{1,64}", "1 to 64 letters, digits, dots or hyphens")) {
            reader.products.put(name, reader.product(name));
        }
        List<Setup.Venue> venues = reader.names("venues").stream()
                .map(name -> reader.venue(name, features.apply(name)))
                .toList();
        if (venues.isEmpty() || venues.size() > MAX_VENUES) {
            throw file.wrong("venues", "must have 1 to " + MAX_VENUES + " venues");
        }
        List<Setup.Client> clients =
                reader.names("clients").stream().map(reader::client).toList();
        return new Setup(
                reader.currency,
                reader.rateNanos,
                List.copyOf(reader.products.values()),
                venues,
                clients,
                reader.policy());
    }

    /** The path of a named section. The name is quoted, because it may contain a dot. */
    public static String path(String section, String name) {
        return section + "." + (name.matches("[\\w-]+") ? name : com.typesafe.config.ConfigUtil.quoteString(name));
    }

    private List<String> names(String section) {
        return names(section, "[A-Za-z0-9][\\w.-]{0,31}", "1 to 32 letters, digits, dots or hyphens");
    }

    private List<String> names(String section, String pattern, String allowed) {
        List<String> names =
                file.has(section) ? file.names(section).stream().sorted().toList() : List.of();
        for (String name : names) {
            if (!name.matches(pattern)) {
                throw file.wrong(path(section, name), "must be named with " + allowed);
            }
        }
        return names;
    }

    private Setup.Product product(String name) {
        String at = path("instruments", name);
        file.refuseUnknown(at, INSTRUMENT_KEYS);
        List<String> curve = file.texts(at + ".volume-curve");
        if (!curve.stream().allMatch(weight -> weight.matches("[1-9]\\d{0,8}"))) {
            throw file.wrong(at + ".volume-curve", "must be a list of positive whole numbers");
        }
        return new Setup.Product(
                new Instrument(
                        name,
                        currency(at),
                        file.whole(at + ".units-per-lot", 1, 1_000_000),
                        file.decimal(at + ".tick", MICRO_DIGITS, 1, MAX_PRICE_MICROS),
                        file.decimal(at + ".margin", MICRO_DIGITS, 0, MAX_PRICE_MICROS)),
                file.whole(at + ".hedge-limit", 0, MAX_LOTS, -1),
                curve.stream().map(Long::valueOf).toList(),
                names(at + ".substitutes").stream()
                        .map(each -> substitute(path(at + ".substitutes", each), each))
                        .toList());
    }

    private Setup.Substitute substitute(String at, String name) {
        file.refuseUnknown(at, Set.of("legs", "needs-consent"));
        Map<String, Long> legs = new TreeMap<>();
        for (String leg : file.names(at + ".legs")) {
            String key = path(at + ".legs", leg);
            legs.put(leg, file.decimal(key, MICRO_DIGITS, -1_000 * MILLION, 1_000 * MILLION));
            if (!file.names("instruments").contains(leg) || legs.get(leg) == 0) {
                throw file.wrong(key, "must be one of the instruments, with a number of lots other than 0");
            }
        }
        if (legs.isEmpty()) {
            throw file.wrong(at + ".legs", "must name at least one instrument");
        }
        return new Setup.Substitute(name, legs, file.yes(at + ".needs-consent", true));
    }

    private String currency(String at) {
        String named = file.text(at + ".currency", currency);
        if (!rateNanos.containsKey(named)) {
            throw file.wrong(
                    at + ".currency", "needs an entry in rates; known are " + String.join(", ", rateNanos.keySet()));
        }
        return named;
    }

    private Setup.Venue venue(String name, Set<VenuePort.Feature> features) {
        String at = path("venues", name);
        if (!file.has(at + ".listings") && !file.yes(at + ".follow", false)) {
            throw file.wrong(
                    at + ".listings", "is missing; name the venue's instruments, or set follow = true at a calx venue");
        }
        List<Setup.Contract> contracts = new TreeSet<>(
                        file.has(at + ".listings") ? file.names(at + ".listings") : Set.<String>of())
                .stream().map(each -> contract(at, each)).toList();
        if (contracts.stream().map(Setup.Contract::symbol).distinct().count() < contracts.size()) {
            throw file.wrong(at + ".listings", "must not use a symbol twice");
        }
        return new Setup.Venue(
                name,
                currency(at),
                file.duration(at + ".latency", Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO)
                        .toNanos(),
                file.yes(at + ".dark", false),
                features.stream().sorted().toList(),
                contracts);
    }

    private Setup.Contract contract(String venue, String instrument) {
        String at = path(venue + ".listings", instrument);
        file.refuseUnknown(at, LISTING_KEYS);
        if (!products.containsKey(instrument)) {
            throw file.wrong(at, "is not one of the instruments");
        }
        Instrument terms = products.get(instrument).instrument();
        boolean samePrices = currency(venue).equals(terms.currency()) && !file.has(at + ".price-scale");
        return new Setup.Contract(
                instrument,
                file.text(at + ".symbol", instrument),
                file.whole(at + ".lot-size", 1, 1_000_000, 1),
                decimal(at + ".price-scale", NANO_DIGITS, 1, 1_000 * Setup.ONE_NANOS, Setup.ONE_NANOS),
                samePrices && !file.has(at + ".tick")
                        ? terms.tickMicros()
                        : file.decimal(at + ".tick", MICRO_DIGITS, 1, MAX_PRICE_MICROS),
                fee(at + ".taker-fee", fee(venue + ".taker-fee", 0)),
                fee(at + ".maker-fee", fee(venue + ".maker-fee", 0)));
    }

    private long fee(String key, long otherwise) {
        return decimal(key, MICRO_DIGITS, -10_000 * MILLION, 10_000 * MILLION, otherwise);
    }

    private Setup.Client client(String name) {
        String at = path("clients", name);
        file.refuseUnknown(at, CLIENT_KEYS);
        if (name.equals(Setup.HOUSE) || "operator".equals(name)) {
            throw file.wrong(at, "has a reserved name");
        }
        String manager = file.text(at + ".manager", "");
        if (!manager.isEmpty() && !file.names("clients").contains(manager)) {
            throw file.wrong(at + ".manager", "must be one of the clients");
        }
        return new Setup.Client(
                name,
                manager,
                decimal(at + ".credit-line", MICRO_DIGITS, 0, MAX_AMOUNT_MICROS, 0),
                new Setup.Limits(
                        file.whole(at + ".max-order-lots", 1, MAX_LOTS, 10_000),
                        decimal(at + ".max-order-value", MICRO_DIGITS, 1, MAX_AMOUNT_MICROS, 10 * MILLION * MILLION),
                        file.whole(at + ".max-position-lots", 0, MAX_LOTS, 100_000),
                        file.whole(at + ".max-open-orders", 1, 10_000, 200),
                        decimal(at + ".price-band-percent", PERCENT_DIGITS, 1, MILLION / 2, MILLION / 20)),
                new Setup.Charges(
                        decimal(at + ".commission-per-lot", MICRO_DIGITS, 0, 10_000 * MILLION, 0),
                        decimal(at + ".commission-bps", BPS_DIGITS, 0, MILLION / 10, 0),
                        decimal(at + ".min-commission", MICRO_DIGITS, 0, MAX_PRICE_MICROS, 0),
                        decimal(at + ".markup-bps", BPS_DIGITS, 0, MILLION / 10, 0)));
    }

    private Setup.Policy policy() {
        if (file.has("policy")) {
            file.refuseUnknown("policy", POLICY_KEYS);
        }
        String dayEnds = file.text("policy.day-ends", "00:00");
        if (!dayEnds.matches("([01]\\d|2[0-3]):[0-5]\\d")) {
            throw file.wrong("policy.day-ends", "must be a time in UTC, such as \"22:00\"");
        }
        return new Setup.Policy(
                nanos("timeout", 2),
                nanos("lost-after", 10),
                nanos("reconcile-every", 10),
                nanos("exposure", 5),
                decimal("policy.freeze-percent", PERCENT_DIGITS, 1, MILLION, 300_000),
                LocalTime.parse(dayEnds).toNanoOfDay(),
                new Setup.Protection(
                        decimal("policy.deviation-percent", PERCENT_DIGITS, 1, MILLION, 50_000),
                        nanos("stale-after", 3),
                        nanos("reopen-after", 5),
                        file.yes("policy.anti-sniping", true),
                        file.whole("policy.max-books-per-second", 1, 1_000_000, 2_000)));
    }

    private long nanos(String key, int seconds) {
        return file.duration("policy." + key, Duration.ofMillis(100), Duration.ofHours(1), Duration.ofSeconds(seconds))
                .toNanos();
    }

    private long decimal(String key, int digits, long min, long max, long otherwise) {
        return file.has(key) ? file.decimal(key, digits, min, max) : otherwise;
    }
}
