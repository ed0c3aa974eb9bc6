package org.calx.gateway.channel;

import java.util.Optional;
import java.util.function.Predicate;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;

/** Which instruments a kind and a currency select. */
public final class InstrumentFilter {
    private static final String ANY = "any";
    private static final java.util.Set<String> OTHER_KINDS = java.util.Set.of("spot", "option_combo");

    private InstrumentFilter() {}

    /** By kind; empty if there is no such kind. */
    public static Optional<Predicate<InstrumentView>> byKind(String kind) {
        if (kind.equals(ANY)) {
            return Optional.of(instrument -> true);
        }
        if (kind.equals("combo")) {
            return Optional.of(instrument -> instrument.spec.kind().hasLegs());
        }
        if (kind.equals("future") || kind.equals("option") || kind.equals("future_combo") || kind.equals("payoff")) {
            return Optional.of(instrument -> instrument.kind().equals(kind));
        }
        return OTHER_KINDS.contains(kind) ? Optional.of(instrument -> false) : Optional.empty();
    }

    /**
     * By currency, in any case of letters: a settlement currency, or a product's code as the base currency of its instruments.
     * One that nothing is listed in selects nothing.
     */
    public static Predicate<InstrumentView> byCurrency(String currency) {
        if (currency.equals(ANY)) {
            return instrument -> true;
        }
        return instrument -> instrument.product.spec.currency().name().equalsIgnoreCase(currency)
                || instrument.product.spec.isCalled(currency);
    }

    /** The same; the listings are not needed, and the answer is never empty. */
    public static Optional<Predicate<InstrumentView>> byCurrency(String currency, Listings listings) {
        return Optional.of(byCurrency(currency));
    }
}
