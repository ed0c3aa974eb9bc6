package org.calx.risk.publish;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;

/** Of each live option the volatility that its price implied when it was last seen. */
final class OptionVolatilities {
    private final Listings listings;
    private final Map<InstrumentView, Double> volatilities = new HashMap<>();

    OptionVolatilities(Listings listings) {
        this.listings = listings;
    }

    boolean isKnown(InstrumentView option) {
        return volatilities.containsKey(option);
    }

    /** Takes in what an option costs; a price that implies no volatility changes nothing. */
    void observe(InstrumentView option, OptionMarket market, long priceMicros) {
        double volatility = market.volatility(priceMicros);
        if (!Double.isNaN(volatility)) {
            volatilities.put(option, volatility);
        }
    }

    void forget(InstrumentView option) {
        volatilities.remove(option);
    }

    /** The option's volatility, else that of the nearest strike on the same future that has one. */
    OptionalDouble of(InstrumentView option) {
        Double own = volatilities.get(option);
        if (own != null) {
            return OptionalDouble.of(own);
        }
        double nearest = Double.NaN;
        long least = Long.MAX_VALUE;
        for (InstrumentView other : listings.optionsOn(option.spec.option().underlyingId())) {
            long distance = Math.abs(
                    other.spec.option().strikeMicros() - option.spec.option().strikeMicros());
            if (isKnown(other) && distance < least) {
                least = distance;
                nearest = volatilities.get(other);
            }
        }
        return Double.isNaN(nearest) ? OptionalDouble.empty() : OptionalDouble.of(nearest);
    }
}
