package org.calx.grid.state;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.app.UserError;
import org.calx.grid.api.GridErrors;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.service.CustomerCountries;
import org.calx.service.Problem;
import org.calx.service.facts.registers.CountryRegister;
import org.calx.service.method.ApiException;
import org.calx.service.store.StoreException;

/** The countries whose customers a provider does not serve. Whoever bars any also bars customers whose country is not known. */
public final class CountryBars {
    private static final System.Logger LOG = System.getLogger(CountryBars.class.getName());

    private final GridClock clock;
    private final Customers customers;
    private final Table<Cluster> clusters;
    private final CustomerCountries countries;
    /** One match asks for every cluster, so an answer is kept for its second. */
    private final Map<Integer, Optional<String>> known = new HashMap<>();

    private long knownS;
    private Optional<CountryRegister> register = Optional.empty();

    CountryBars(GridClock clock, Customers customers, Table<Cluster> clusters, CustomerCountries countries) {
        this.clock = clock;
        this.customers = customers;
        this.clusters = clusters;
        this.countries = countries;
    }

    /** Takes the countries from supervision's answers instead of its store. Call it before the service starts. */
    public void follow(CountryRegister supervision) {
        register = Optional.of(supervision);
    }

    /** See {@link CountryRegister#poll}. */
    public void poll(long nowNs) {
        register.ifPresent(supervision -> supervision.poll(nowNs));
    }

    /** Whether a bar would reject customers only because their countries have not arrived since the start. */
    public boolean isLoading() {
        return register.filter(CountryRegister::isLoading).isPresent()
                && customers.accounts().open().stream().anyMatch(account -> !account.barredCountries.isEmpty());
    }

    /** Present while supervision stays silent. */
    public Optional<Problem> problem() {
        return register.flatMap(CountryRegister::problem);
    }

    /** A provider's barred countries, in alphabetical order. */
    public List<String> of(int providerId) {
        Account provider = customers.accounts().get(providerId);
        return provider == null
                ? List.of()
                : provider.barredCountries.stream().sorted().toList();
    }

    /** Replaces them. @throws ApiException if one is no country, or the venue knows no customer's country */
    public List<String> set(int providerId, List<String> codes) {
        Set<String> barred = new TreeSet<>();
        for (String code : codes) {
            String upper = code.toUpperCase(Locale.ROOT);
            if (!List.of(Locale.getISOCountries()).contains(upper)) {
                throw ApiException.invalid("countries", "must be ISO 3166 codes such as DE, not " + Texts.line(code));
            }
            barred.add(upper);
        }
        if (!barred.isEmpty() && register.isEmpty() && !countries.isAvailable()) {
            throw GridErrors.WRONG_STATE.because(
                    "this venue has no supervision service, which knows customers' countries");
        }
        customers.account(providerId).barredCountries = barred;
        return of(providerId);
    }

    /** Whether an account may use a cluster's machines. */
    public boolean admits(Cluster cluster, int accountId) {
        List<String> barred = of(cluster.accountId);
        return barred.isEmpty()
                || accountId == cluster.accountId
                || countryOf(accountId)
                        .filter(country -> !barred.contains(country))
                        .isPresent();
    }

    /** @throws ApiException unless the account may use the machines of this lease */
    public void require(Lease lease, int accountId) {
        if (!admits(clusters.require(lease.clusterId), accountId)) {
            throw GridErrors.WRONG_STATE.because("the provider bars some countries, and account " + accountId
                    + " is in one of them or has no approved application");
        }
    }

    private Optional<String> countryOf(int accountId) {
        if (register.isPresent()) {
            return register.get().of(accountId);
        }
        if (knownS != clock.nowS()) {
            knownS = clock.nowS();
            known.clear();
        }
        return known.computeIfAbsent(accountId, this::lookUp);
    }

    private Optional<String> lookUp(int accountId) {
        try {
            return countries.of(accountId);
        } catch (UserError | StoreException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the country of account " + accountId + " cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }
}
