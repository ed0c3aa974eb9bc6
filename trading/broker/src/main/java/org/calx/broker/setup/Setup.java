package org.calx.broker.setup;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.Instrument;
import org.calx.broker.venue.VenuePort;

/**
 * Everything that the broker's decisions depend on, apart from its inputs. It holds no secret.
 *
 * @param currency of credit lines, limits and commissions
 * @param rateNanos the value of one unit of each currency in {@code currency}, in billionths
 */
public record Setup(
        String currency,
        Map<String, Long> rateNanos,
        List<Product> products,
        List<Venue> venues,
        List<Client> clients,
        Policy policy) {
    /** One, in billionths. */
    public static final long ONE_NANOS = 1_000_000_000L;

    /** The broker's own account. */
    public static final String HOUSE = "house";

    /**
     * An instrument with the broker's settings for it.
     *
     * @param hedgeLimitLots the house position beyond which it is closed automatically, or -1 for never
     * @param volumeCurve relative volumes of equal parts of the UTC day
     */
    public record Product(
            Instrument instrument, long hedgeLimitLots, List<Long> volumeCurve, List<Substitute> substitutes) {}

    /**
     * Other instruments that together can stand in for one.
     *
     * @param legMicros each leg's lots for one lot, in millionths; negative for the opposite side
     * @param needsConsent whether an order must name it
     */
    public record Substitute(String name, Map<String, Long> legMicros, boolean needsConsent) {}

    /**
     * A venue.
     *
     * @param latencyNs from the broker to the venue
     * @param dark whether it shows no book and trades at the middle price
     */
    public record Venue(
            String name,
            String currency,
            long latencyNs,
            boolean dark,
            List<VenuePort.Feature> features,
            List<Contract> contracts) {}

    /**
     * An instrument as one venue lists it. Tick and fees are in the venue's currency, and fees are per venue lot.
     *
     * @param lotSize the broker's lots in one lot of the venue
     * @param scaleNanos what turns the venue's price into one per unit of the instrument, in billionths
     */
    public record Contract(
            String instrument,
            String symbol,
            long lotSize,
            long scaleNanos,
            long tickMicros,
            long takerFeeMicros,
            long makerFeeMicros) {}

    /**
     * A client's terms.
     *
     * @param manager the client that may allocate its orders to this one, or empty
     */
    public record Client(String name, String manager, long creditLineMicros, Limits limits, Charges charges) {}

    /**
     * Pre-trade limits.
     *
     * @param priceBandPpm how far a limit price may be through the mark, in millionths
     */
    public record Limits(
            long orderLots, long orderValueMicros, long positionLots, long openOrders, long priceBandPpm) {}

    /**
     * What a client pays. Rates are in millionths.
     *
     * @param minMicros the smallest commission of an order that has a fill
     */
    public record Charges(long perLotMicros, long commissionPpm, long minMicros, long markupPpm) {}

    /**
     * The broker's rules.
     *
     * @param timeoutNs how long a venue may take to answer before an order's state is unknown
     * @param lostAfterNs the age from which an order that its venue does not know is taken as never received
     * @param exposureNs how long an order is shown before another client's order may trade with it
     * @param dayEndNs the end of the business day, after midnight UTC
     */
    public record Policy(
            long timeoutNs,
            long lostAfterNs,
            long reconcileEveryNs,
            long exposureNs,
            long freezePpm,
            long dayEndNs,
            Protection protection) {}

    /**
     * The breaker and the defence against sniping.
     *
     * @param deviationPpm how far a quote may be from each reference, in millionths
     * @param quietNs how long a locked route must behave before it reopens
     */
    public record Protection(
            long deviationPpm, long staleNs, long quietNs, boolean antiSniping, long maxBooksPerSecond) {}
}
