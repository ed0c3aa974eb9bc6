package org.calx.broker.evidence;

import java.util.List;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueBook;

/**
 * One routing decision with all that it was based on. Prices are in the instrument's currency.
 *
 * @param setupVersion counts the configurations in the journal, and so names the fees and the policy
 * @param lots how many were due
 * @param alternatives what taking them would have cost at each venue alone, and in a {@code sweep}
 */
public record Decision(
        long orderId,
        long timestampNs,
        long setupVersion,
        String strategy,
        long lots,
        List<Book> books,
        List<Exclusion> excluded,
        List<Alternative> alternatives,
        List<Placed> children) {

    /** A venue's book without the broker's own orders, and without what it has just sent orders for. */
    public record Book(
            String venue, long ageNs, long takerFeeMicros, List<VenueBook.Level> bids, List<VenueBook.Level> asks) {}

    /** A venue that could not be used. */
    public record Exclusion(String venue, String reason) {}

    /** What a buyer would pay or a seller receive for the lots that were available, after fees. */
    public record Alternative(String name, long lots, long netValueMicros) {}

    /** A child order that the decision made. */
    public record Placed(long childId, String venue, ChildOrder.Type type, long lots, long priceMicros) {}
}
