package org.calx.pricing.vanilla;

import org.calx.pricing.OptionType;

/**
 * Black-76, one option at a time: a European option on a future or forward, log-normal.
 *
 * <p>Many options at once are faster in columns, see {@link Kernels}.
 */
public final class Black76 {
    private Black76() {}

    /**
     * The discounted price.
     *
     * @param expiryYears time to expiry, not negative
     * @param volatility per square root of a year, not negative
     * @param rate continuous
     * @throws IllegalArgumentException when the inputs are outside the domain ({@code docs/quant/pricing.md})
     */
    public static double price(
            OptionType type, double forward, double strike, double expiryYears, double volatility, double rate) {
        double discount = Math.exp(-rate * expiryYears);
        double deviation = volatility * Math.sqrt(expiryYears);
        Domain.require(VanillaModel.BLACK76, forward, strike, expiryYears, volatility, rate, deviation, discount);
        return discount * new BlackTerms().undiscounted(forward, strike, deviation, type.sign());
    }

    /** The discounted price and its derivatives; inputs and failures as {@link #price}. */
    public static OptionValue value(
            OptionType type, double forward, double strike, double expiryYears, double volatility, double rate) {
        OptionColumns options = new OptionColumns(1);
        ValueColumns values = new ValueColumns(1);
        options.set(0, type, forward, strike, expiryYears, volatility, rate);
        double deviation = volatility * options.rootExpiry(0);
        Domain.require(
                VanillaModel.BLACK76, forward, strike, expiryYears, volatility, rate, deviation, options.discount(0));
        new BlackTerms().value(options, values, 0, true);
        return values.at(0);
    }

    /**
     * The price without discount, for inputs known to be in the domain; nothing is checked.
     *
     * @param deviation volatility times root of time
     */
    public static double undiscounted(OptionType type, double forward, double strike, double deviation) {
        return new BlackTerms().undiscounted(forward, strike, deviation, type.sign());
    }
}
