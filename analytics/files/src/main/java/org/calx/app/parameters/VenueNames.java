package org.calx.app.parameters;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarginPolicy;
import org.calx.model.ParameterPart;
import org.calx.model.ProductSpec;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** What a venue calls its products and contracts, and which sets of parameters it has: what a file of parameters is held against. */
public final class VenueNames implements EventReader {
    private final VenueMirror mirror;

    /** Names that are still to be read. */
    VenueNames() {
        this(new VenueMirror(Detail.ACCOUNTS));
    }

    /** The names of a venue that is known, with its accounts. */
    public VenueNames(VenueMirror mirror) {
        this.mirror = mirror;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        mirror.onEvent(sequence, timestampNs, lastOfCommand, event);
    }

    /** A market's code. */
    public String market(int marketId) {
        return mirror.listings().market(marketId).spec.code();
    }

    /** A market's business date, days since 1970-01-01. */
    public int businessDay(int marketId) {
        return mirror.listings().market(marketId).businessDay();
    }

    /** The product with this code, or null. */
    public ProductSpec product(String code) {
        return mirror.listings().products().stream()
                .map(product -> product.spec)
                .filter(product -> product.code().equals(code))
                .findFirst()
                .orElse(null);
    }

    /** How a product's margin is computed. */
    public MarginPolicy policy(int productId) {
        return mirror.listings().product(productId).policy();
    }

    /** Whether there is such an account. */
    public boolean hasAccount(int accountId) {
        return mirror.accounts().find(accountId).isPresent();
    }

    /** The contract with this symbol that has not expired, or null. */
    public InstrumentSpec contract(String symbol) {
        return mirror.listings()
                .bySymbol(symbol)
                .filter(instrument -> !instrument.isExpired())
                .map(instrument -> instrument.spec)
                .orElse(null);
    }

    /** A product's contracts that have not expired, by symbol. */
    public List<InstrumentSpec> contracts(int productId) {
        return mirror.listings().held().stream()
                .filter(instrument -> instrument.spec.payoff() == null)
                .map(instrument -> instrument.spec)
                .filter(instrument -> instrument.productId() == productId)
                .sorted(Comparator.comparing(InstrumentSpec::symbol))
                .toList();
    }

    /** The staged parts of each version. */
    public Map<Long, List<ParameterPart>> staged() {
        return mirror.parameters().staged();
    }

    /** Whether two operators have ordered a staged version. */
    public boolean isApproved(long version) {
        return mirror.parameters().isApproved(version);
    }

    /** The set that each market is at. */
    Map<Integer, ExchangeEvent.ParametersChanged> inForce() {
        return mirror.parameters().inForce();
    }
}
