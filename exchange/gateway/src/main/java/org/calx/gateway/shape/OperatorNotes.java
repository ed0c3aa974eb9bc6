package org.calx.gateway.shape;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.calx.gateway.json.Json;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ObjectNode;

/**
 * What operators have said through this gateway beside their commands, which the exchange does not keep: why a market was halted by its phase
 * alone. Used by any thread; lost with the gateway.
 */
public final class OperatorNotes implements Supplier<VenueNotes> {
    private final Supplier<VenueNotes> notes;
    private final Map<Integer, Reason> reasons = new ConcurrentHashMap<>();
    private volatile Function<VenueMirror, Supplier<ObjectNode>> readiness = _ -> OperatorNotes::noChecks;
    private volatile Function<Map<String, String>, ObjectNode> setup =
            _ -> stepState("failed", "this gateway does not run from a venue's folder");

    private volatile BiFunction<String, LocalDate, Optional<Instant>> closes = (_, _) -> Optional.empty();

    private volatile Function<Optional<String>, ObjectNode> site =
            _ -> Json.object().put("name", "Calx");
    private volatile Supplier<Map<String, String>> settings = Map::of;
    private volatile Supplier<Optional<InetSocketAddress>> relay = Optional::empty;
    private volatile boolean isDemo;

    /** @param notes what the venue wants every user to read */
    public OperatorNotes(Supplier<VenueNotes> notes) {
        this.notes = notes;
    }

    @Override
    public VenueNotes get() {
        return notes.get();
    }

    /** Marks the venue as a demo, although this gateway has none of a demo's controls. */
    public void markAsDemo() {
        isDemo = true;
    }

    boolean isDemo() {
        return isDemo;
    }

    /** Notes why a market was halted. @param sinceNs log time of the halt */
    public void explain(int marketId, long sinceNs, String text) {
        reasons.put(marketId, new Reason(sinceNs, text));
    }

    /** Sets when contracts expire, by their market's code and their last trading day; empty for the end of that day in UTC. */
    public void expireAt(BiFunction<String, LocalDate, Optional<Instant>> marketCloses) {
        closes = marketCloses;
    }

    Optional<Instant> close(MarketView market, int day) {
        return closes.apply(market.spec.code(), LocalDate.ofEpochDay(day));
    }

    /** Sets what checks the venue's folder. It reads the views on their thread, and returns the rest of its work, which may block. */
    public void checkReadinessWith(Function<VenueMirror, Supplier<ObjectNode>> check) {
        readiness = check;
    }

    /** Begins the check of {@link #checkReadinessWith}, on the views' thread. */
    public Supplier<ObjectNode> checkReadiness(VenueMirror mirror) {
        return readiness.apply(mirror);
    }

    /** Sets what takes the checklist's steps in the venue's folder. */
    public void setUpWith(Function<Map<String, String>, ObjectNode> steps) {
        setup = steps;
    }

    /** Takes a step that an operator has signed. It may block for minutes. */
    public ObjectNode setUp(Map<String, String> fields) {
        return setup.apply(fields);
    }

    /** Sets what reads the venue's name and settings from its folder. */
    public void describeWith(Function<Optional<String>, ObjectNode> ofSite, Supplier<Map<String, String>> ofSettings) {
        site = ofSite;
        settings = ofSettings;
    }

    /** Sets what reads the address of the compute market's relay from the venue's folder. */
    public void findRelayWith(Supplier<Optional<InetSocketAddress>> ofRelay) {
        relay = ofRelay;
    }

    /** Where that relay listens, if the venue has one. It may read files. */
    public Optional<InetSocketAddress> relay() {
        return relay.get();
    }

    /** The result of {@code public/calx.get_site}. It may read files. */
    public ObjectNode site(Optional<String> challenge) {
        return site.apply(challenge);
    }

    /** The values that the console's forms show. It may read files. */
    public Map<String, String> settings() {
        return settings.get();
    }

    /** A result of {@code public/calx.set_up} without commands. */
    public static ObjectNode stepState(String state, String message) {
        ObjectNode result = Json.object().put("state", state).put("message", message);
        result.putArray("commands");
        return result;
    }

    private static ObjectNode noChecks() {
        ObjectNode report = Json.object();
        report.putArray("checks");
        report.putArray("problems");
        return report;
    }

    /** Why a market is halted, if the exchange keeps that, or it was said here. */
    Optional<String> reason(MarketView market) {
        if (!market.haltReason().isEmpty()) {
            return Optional.of(market.haltReason());
        }
        return Optional.ofNullable(reasons.get(market.spec.marketId()))
                .filter(reason -> reason.sinceNs == market.haltedSinceNs())
                .map(Reason::text);
    }

    private record Reason(long sinceNs, String text) {}
}
