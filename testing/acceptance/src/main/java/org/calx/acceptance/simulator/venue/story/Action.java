package org.calx.acceptance.simulator.venue.story;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.calx.grid.client.RpcException;

/**
 * Something that a customer does or that happens. Its body must cope with any state, because earlier steps may have
 * been dropped. An {@link RpcException} ends it quietly; any other exception is reported as an error of the simulator.
 *
 * @param name the area and a verb, such as {@code market.buy}
 * @param perDay the mean number of steps a day, over all customers
 * @param needsWholeVenue whether a small venue lacks a part that it uses
 * @param traits what the customer must have
 * @param methods the state-changing methods that it calls, such as {@code private/buy}
 */
public record Action(
        String name,
        double perDay,
        Kind kind,
        boolean needsWholeVenue,
        Set<Trait> traits,
        List<String> methods,
        Consumer<Turn> body) {
    /** Which stories have an action. */
    public enum Kind {
        /** All, because other actions build on it. */
        BASIC,
        /** Those whose seed draws it. */
        OPTIONAL,
        /** Those whose seed draws it, unless faults are omitted. */
        FAULT,
        /** Only those whose {@code --only} selects it, because it is costly. */
        ON_REQUEST
    }

    /** An optional action of any customer. */
    public static Action of(String name, double perDay, Consumer<Turn> body, String... methods) {
        return new Action(name, perDay, Kind.OPTIONAL, false, Set.of(), List.of(methods), body);
    }

    /** The same in every story. */
    public Action basic() {
        return new Action(name, perDay, Kind.BASIC, needsWholeVenue, traits, methods, body);
    }

    /** Returns this action, left out unless a story asks for it. */
    public Action onRequest() {
        return new Action(name, perDay, Kind.ON_REQUEST, needsWholeVenue, traits, methods, body);
    }

    /** The same as a fault. Its body records it in {@link World#incidents}. */
    public Action fault() {
        return new Action(name, perDay, Kind.FAULT, needsWholeVenue, traits, methods, body);
    }

    /** Returns this action, left out of the stories of a small venue. */
    public Action whole() {
        return new Action(name, perDay, kind, true, traits, methods, body);
    }

    /** The same for customers with all these traits. */
    public Action by(Trait... needed) {
        return new Action(name, perDay, kind, needsWholeVenue, Set.of(needed), methods, body);
    }
}
