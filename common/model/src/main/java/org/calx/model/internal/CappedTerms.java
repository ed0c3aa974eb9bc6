package org.calx.model.internal;

import java.util.HexFormat;
import java.util.List;
import org.calx.model.Currency;
import org.calx.model.Digest;
import org.calx.model.InstrumentSpec;
import org.calx.model.PayoffCode;
import org.calx.model.PayoffTerms;

/**
 * The payoff of one month of a capped hedge: the month's mean index, kept within 20 % of a centre, less the low end of that band. Its buyer
 * pays about half the band in advance and its seller posts the other half, so neither can owe more.
 */
public final class CappedTerms {
    /** The band's reach to either side of its centre. */
    public static final int CAP_PERCENT = 20;

    /** The nonce of a swap that is offered to the house maker. It is no secret, so any account may take the offer. */
    public static final String HOUSE = "house";

    /** The nonce of an offer that waits for the next day's prices. Like a resting order, any account may take it meanwhile. */
    public static final String HOUSE_WAITING = "house-waiting";

    /** The example {@code call-spread} of {@code calx contract new}. Listed instruments name its digest, so it never changes. */
    private static final String CODE_HEX =
            "0061736d01000000010a0160057f7f7f7f7f017e03020100050401010101071302067061796f66"
                    + "660000066d656d6f727902000a64016201037e2004290300210620042903082107410021020340"
                    + "200120024a04402005200020024103746a2903007c2105200241016a21020c010b0b20052001ac"
                    + "7f2205200620052006551b2205200720052007531b20067d200429031042c0843d7f7e0b";

    /** The SHA-256 of {@link #code}. */
    public static final Digest MODULE = PayoffCode.digestOf(code());

    private CappedTerms() {}

    /** The WebAssembly module. */
    public static byte[] code() {
        return HexFormat.of().parseHex(CODE_HEX);
    }

    /** The terms for a centre in micros an hour, and a lot of so many hours. */
    public static PayoffTerms of(long centreMicros, long hours) {
        long reachMicros = centreMicros * CAP_PERCENT / 100;
        return new PayoffTerms(
                MODULE,
                2 * reachMicros * hours,
                reachMicros * hours,
                PayoffTerms.MAX_FUEL,
                0,
                List.of(centreMicros - reachMicros, centreMicros + reachMicros, hours * Currency.MICROS));
    }

    /** Whether an instrument has exactly such terms. */
    public static boolean isCapped(InstrumentSpec spec) {
        PayoffTerms terms = spec.payoff();
        return terms != null && terms.module().equals(MODULE) && terms.equals(of(centreMicros(terms), hours(terms)));
    }

    /** The low end of the band, for an hour. */
    public static long lowMicros(PayoffTerms terms) {
        return terms.parameters().get(0);
    }

    /** The high end of the band, for an hour. */
    public static long highMicros(PayoffTerms terms) {
        return terms.parameters().get(1);
    }

    /** The middle of the band, for an hour. */
    public static long centreMicros(PayoffTerms terms) {
        return (lowMicros(terms) + highMicros(terms)) / 2;
    }

    /** The hours of a lot. */
    public static long hours(PayoffTerms terms) {
        return terms.parameters().get(2) / Currency.MICROS;
    }

    /**
     * The free cash that a trade in one month uses, before fees: the premium paid and the caps posted. Negative if it frees cash.
     *
     * @param heldLots signed, less working sell orders
     * @param tradedLots signed
     * @param premiumMicros for a lot
     * @throws ArithmeticException if the amount overflows
     */
    public static long cashMicros(PayoffTerms terms, long heldLots, long tradedLots, long premiumMicros) {
        long addedShortLots = Math.max(0, -heldLots - tradedLots) - Math.max(0, -heldLots);
        return Math.addExact(
                Math.multiplyExact(tradedLots, premiumMicros), Math.multiplyExact(addedShortLots, terms.capMicros()));
    }
}
