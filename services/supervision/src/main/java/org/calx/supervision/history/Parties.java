package org.calx.supervision.history;

import java.util.Map;
import java.util.Optional;
import org.calx.supervision.customer.Application;
import org.calx.supervision.customer.Identifiers;

/**
 * The identifiers that reports need and the stream lacks.
 *
 * @param mic the venue's market identifier code
 * @param lei the venue's, which is also the clearing house's
 * @param isins by symbol
 * @param customers onboarded customers by account
 */
public record Parties(String mic, String lei, Map<String, String> isins, Map<Integer, Application> customers) {
    /** An account's LEI, if it has one. */
    public Optional<String> leiOf(int accountId) {
        return Optional.ofNullable(customers.get(accountId)).flatMap(Application::lei);
    }

    /** An account's country, if it is known. */
    public Optional<String> countryOf(int accountId) {
        return Optional.ofNullable(customers.get(accountId)).map(Application::country);
    }

    /** The instrument's ISIN, or a placeholder with the unassigned prefix {@code ZZ} where a schema demands one. */
    public String isinOrPlaceholder(String symbol) {
        return isins.getOrDefault(symbol, Identifiers.placeholderIsin(symbol));
    }
}
