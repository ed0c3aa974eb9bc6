package org.calx.broker;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Costs;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.money.Account;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Rig;
import org.calx.broker.sim.Samples;
import org.calx.broker.sim.SimulatedBook;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenuePort;
import org.calx.model.Side;

/** A {@link Rig} in a test's words. Prices are in cents, which are ticks of {@link Samples#H100}. */
final class Desk {
    static final String H100 = Samples.H100.name();
    static final long CENT = 10_000;
    static final long DOLLAR = 1_000_000;
    static final long LOT_CENT = 730 * CENT;

    final Rig rig;
    private int orders;

    Desk(Setup setup) {
        rig = new Rig(setup);
    }

    /** With the clients ann and bob, who pay nothing. */
    Desk(Setup.Venue... venues) {
        this(Samples.setup(List.of(venues), clients(), true));
    }

    static List<Setup.Client> clients() {
        return List.of(Samples.client("ann", "", Samples.FREE), Samples.client("bob", "", Samples.FREE));
    }

    /** Without fees, a millisecond away. */
    static Setup.Venue venue(String name) {
        return Samples.venue(name, 1, 0, 0);
    }

    static Setup.Venue offering(Setup.Venue venue, boolean dark, VenuePort.Feature... features) {
        return new Setup.Venue(
                venue.name(), venue.currency(), venue.latencyNs(), dark, List.of(features), venue.contracts());
    }

    SimulatedBook book(String venue) {
        return rig.venue(venue).book(H100);
    }

    /** Replaces the public's orders with a bid and an offer. */
    Desk quote(String venue, long bidCents, long askCents, long lots) {
        book(venue).withdraw(Side.BUY, _ -> true);
        book(venue).withdraw(Side.SELL, _ -> true);
        book(venue).add(Side.BUY, bidCents * CENT, lots);
        return offer(venue, askCents, lots);
    }

    Desk offer(String venue, long cents, long lots) {
        book(venue).add(Side.SELL, cents * CENT, lots);
        return this;
    }

    Desk run(long milliseconds) {
        rig.run(milliseconds);
        return this;
    }

    /** An order of ann's; the limit is 0 for none, and parameters alternate names and values. @return its id */
    String buy(String strategy, long lots, long limitCents, String... parameters) {
        return submit("ann", Side.BUY, strategy, lots, limitCents, parameters);
    }

    String submit(String client, Side side, String strategy, long lots, long limitCents, String... parameters) {
        Map<String, String> named = new TreeMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            named.put(parameters[i], parameters[i + 1]);
        }
        String id = "o" + ++orders;
        rig.apply(new Input.Submit(client, new OrderRequest(id, H100, side, lots, limitCents * CENT, strategy, named)));
        return id;
    }

    OrderView order(String id) {
        return detail(id).order();
    }

    Reports.OrderDetail detail(String id) {
        return rig.reports().detail("ann", id);
    }

    long fills(String venue) {
        return rig.venue(venue).history().values().stream()
                .flatMap(List::stream)
                .mapToLong(VenueFill::lots)
                .sum();
    }

    List<ChildOrder> sent(String venue) {
        return List.copyOf(rig.venue(venue).history().keySet());
    }

    long feesMicros() {
        return rig.reports().costs().byVenue().stream()
                .mapToLong(Costs.OfVenue::feesMicros)
                .sum();
    }

    /** What ann has paid for all that she holds, plus the venues' fees. */
    long costMicros() {
        return feesMicros()
                + rig.reports().account("ann").positions().values().stream()
                        .mapToLong(Account.Position::costMicros)
                        .sum();
    }

    Reports.RouteView route(String venue) {
        return rig.reports().routes().stream()
                .filter(route -> route.venue().equals(venue))
                .findFirst()
                .orElseThrow();
    }

    String listing(String venue) {
        return route(venue).listings().getFirst().status();
    }
}
