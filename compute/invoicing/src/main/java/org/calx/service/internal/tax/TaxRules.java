package org.calx.service.internal.tax;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.app.config.ConfigFile;
import org.calx.service.Invoice;
import org.calx.service.Vat;
import org.calx.service.internal.tax.TaxTerms.Category;

/** A service's section {@code vat}: the venue's role, the dated rates, and which of them applies between two parties. */
public final class TaxRules {
    private static final String ROLE = Vat.KEY + ".role";
    private static final String COUNTRY = Vat.KEY + ".country";
    private static final String COUNTRIES = Vat.KEY + ".countries";
    private static final long MAX_RATE_BPS = 5_000;

    private final Vat vat;
    private final Optional<Role> role;
    private final TaxStatus venue;

    /** By country, and by the second from which each applies. */
    private final Map<String, NavigableMap<Long, Long>> ratesBps = new TreeMap<>();

    /** Who sells the hours to the buyer. */
    public enum Role {
        /** The provider does, and the venue sells it a service for the commission. */
        AGENT,
        /** The venue does, and buys them from the provider. */
        PRINCIPAL
    }

    private TaxRules(Vat vat, Optional<Role> role, TaxStatus venue) {
        this.vat = vat;
        this.role = role;
        this.venue = venue;
        ratesBps.put(venue.country(), new TreeMap<>(Map.of(Long.MIN_VALUE, 0L)));
    }

    /** The rules of a venue that states no tax. */
    public static TaxRules none(String venueName) {
        return new TaxRules(Vat.none(venueName), Optional.empty(), TaxStatus.UNKNOWN);
    }

    /**
     * Reads the section.
     *
     * @param venueName for the papers of a venue that has no such section
     * @throws org.calx.app.UserError naming the key that is wrong
     */
    public static TaxRules read(ConfigFile file, String venueName) {
        Optional<Vat> vat = Vat.read(file);
        if (vat.isEmpty()) {
            return none(venueName);
        }
        Optional<Role> role = Optional.of(ROLE).filter(file::has).map(key -> file.oneOf(key, Role.class, Role.AGENT));
        if (role.isEmpty() && (file.has(COUNTRY) || file.has(COUNTRIES))) {
            throw file.wrong(ROLE, "must be agent or principal for tax by country");
        }
        TaxRules rules = new TaxRules(
                vat.get(),
                role,
                role.isEmpty() ? TaxStatus.UNKNOWN : status(file, vat.get().seller()));
        rules.readRates(file, rules.venue.country(), Vat.KEY);
        for (String country : names(file, COUNTRIES)) {
            String place = COUNTRIES + ".\"" + country + "\"";
            if (!TaxStatus.isCountry(country) || country.equals(rules.venue.country())) {
                throw file.wrong(place, "must be another country's code of ISO 3166, such as FR");
            }
            file.refuseUnknown(place, Set.of("rate", "changes"));
            rules.readRates(file, country, place);
        }
        return rules;
    }

    private static TaxStatus status(ConfigFile file, Invoice.Party seller) {
        TaxStatus status = TaxStatus.of(file.text(COUNTRY), seller.taxId().orElse(""));
        if (!TaxStatus.isCountry(status.country())) {
            throw file.wrong(COUNTRY, "must be a code of ISO 3166, such as DE");
        }
        if (status.inEu() && !status.hasEuVatNumber()) {
            throw file.wrong(
                    Vat.KEY + ".seller.tax-id", "must be the venue's VAT number, which begins with " + status.prefix());
        }
        if (status.inEu() && seller.address().isEmpty()) {
            throw file.wrong(Vat.KEY + ".seller.address", "is needed on invoices in the EU");
        }
        return status;
    }

    private void readRates(ConfigFile file, String country, String place) {
        NavigableMap<Long, Long> rates = new TreeMap<>(Map.of(Long.MIN_VALUE, bps(file, place + ".rate")));
        for (String date : names(file, place + ".changes")) {
            String key = place + ".changes.\"" + date + "\"";
            try {
                rates.put(LocalDate.parse(date).atStartOfDay(vat.zone()).toEpochSecond(), bps(file, key));
            } catch (DateTimeException _) {
                throw file.wrong(key, "must be a date with its rate, such as 2027-07-01 = 0.21");
            }
        }
        ratesBps.put(country, rates);
    }

    private static Set<String> names(ConfigFile file, String place) {
        return file.has(place) ? new TreeSet<>(file.names(place)) : Set.of();
    }

    private static long bps(ConfigFile file, String key) {
        return file.decimal(key, TaxTerms.RATE_DIGITS, 0, MAX_RATE_BPS);
    }

    /** Empty at a venue that has declared none. */
    public Optional<Role> role() {
        return role;
    }

    /** Whether the venue has declared this role. */
    public boolean is(Role wanted) {
        return role.equals(Optional.of(wanted));
    }

    /** Whether the venue has declared that it is established in the EU. */
    public boolean isInEu() {
        return venue.inEu();
    }

    /** Whether consumers in a country, by its code of ISO 3166, pay that country's VAT. */
    public boolean hasRate(String country) {
        return ratesBps.containsKey(country);
    }

    Invoice.Party venueParty() {
        return vat.seller();
    }

    String venueCountry() {
        return venue.country();
    }

    /** The date of a second since 1970, in the tax zone. */
    public LocalDate date(long timeS) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(timeS), vat.zone());
    }

    /** The second at which a tax month begins. */
    public long startS(YearMonth month) {
        return vat.start(month).getEpochSecond();
    }

    /** When any rate next changes; {@link Long#MAX_VALUE} if none does. */
    public long nextChangeS(long afterS) {
        return ratesBps.values().stream()
                .map(rates -> rates.higherKey(afterS))
                .filter(Objects::nonNull)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** The venue's own rate for everyone, as it applied before the venue knew its customers' countries. */
    public TaxTerms flat(long timeS) {
        return TaxTerms.flat(ratesBps.get(venue.country()).floorEntry(timeS).getValue());
    }

    /** For credits and damages, and for rent that a party pays to itself. */
    public TaxTerms noSupply(long timeS) {
        return role.isEmpty() ? flat(timeS) : new TaxTerms(Category.NO_SUPPLY, 0, venue, TaxStatus.UNKNOWN);
    }

    /** For what the venue sells. */
    public TaxTerms sale(Optional<BillingDetails> buyer, long timeS) {
        return role.isEmpty() ? flat(timeS) : terms(venue, statusOf(buyer), timeS);
    }

    /** For what the venue buys as principal. */
    public TaxTerms purchase(Optional<BillingDetails> provider, long timeS) {
        return ofProvider(statusOf(provider), venue, timeS);
    }

    /** For the rent that a buyer pays, to the venue or through it. */
    public TaxTerms rent(Optional<BillingDetails> provider, Optional<BillingDetails> buyer, long timeS) {
        return is(Role.AGENT) ? ofProvider(statusOf(provider), statusOf(buyer), timeS) : sale(buyer, timeS);
    }

    /** An account without details is a consumer in the venue's country, so that silence never lowers the tax. */
    private TaxStatus statusOf(Optional<BillingDetails> details) {
        return details.map(BillingDetails::status).orElse(new TaxStatus(venue.country(), ""));
    }

    private TaxTerms ofProvider(TaxStatus provider, TaxStatus buyer, long timeS) {
        return provider.hasTaxId()
                ? terms(provider, buyer, timeS)
                : new TaxTerms(Category.UNREGISTERED, 0, provider, TaxStatus.UNKNOWN);
    }

    private TaxTerms terms(TaxStatus seller, TaxStatus buyer, long timeS) {
        if (seller.country().equals(buyer.country()) || !buyer.hasTaxId() && ratesBps.containsKey(buyer.country())) {
            return taxedIn(buyer.country(), seller, buyer, timeS);
        }
        if (buyer.inEu() && buyer.hasTaxId()) {
            return new TaxTerms(Category.REVERSE_CHARGE, 0, seller, buyer);
        }
        return buyer.inEu() && seller.inEu()
                ? taxedIn(seller.country(), seller, buyer, timeS)
                : new TaxTerms(Category.ABROAD, 0, seller, buyer);
    }

    private TaxTerms taxedIn(String country, TaxStatus seller, TaxStatus buyer, long timeS) {
        NavigableMap<Long, Long> rates = ratesBps.get(country);
        return rates == null
                ? new TaxTerms(Category.UNKNOWN_RATE, 0, seller, TaxStatus.UNKNOWN)
                : new TaxTerms(
                        Category.STANDARD,
                        rates.floorEntry(timeS).getValue(),
                        seller,
                        new TaxStatus(buyer.country(), ""));
    }
}
