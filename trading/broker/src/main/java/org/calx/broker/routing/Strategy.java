package org.calx.broker.routing;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A routing strategy: when lots are due, where they go, and how they are placed. */
public enum Strategy {
    DIRECTED(When.NOW, Where.NAMED, How.TAKE, "obeyed", "the venue that the client names"),
    BEST_PRICE(When.NOW, Where.BEST_PRICE, How.TAKE, "baseline", "one venue, with the best shown price"),
    BEST_NET(When.NOW, Where.BEST_NET, How.TAKE, "cost", "one venue, cheapest after fees and currency"),
    SWEEP(When.NOW, Where.LADDER, How.TAKE, "cost", "the cheapest lots of all venues at once"),
    TIMED_SWEEP(When.NOW, Where.LADDER, How.TOGETHER, "share filled", "a sweep timed to reach all venues together"),
    WHOLE_FILL(When.NOW, Where.BEST_NET, How.ALL_OR_NONE, "no partial fills", "fill or kill where everything is there"),
    SUREST_FILL(When.NOW, Where.SUREST, How.TAKE, "share filled", "a sweep that prices in each venue's missed fills"),
    LEAST_MARGIN(When.NOW, Where.OFFSETTING, How.TAKE, "margin", "first where the order offsets the broker's position"),
    SHORTEST_QUEUE(When.NOW, Where.SHORTEST_QUEUE, How.REST, "wait", "rest where queue over outflow is least"),
    PASSIVE_SPLIT(When.THEN_SWEEP, Where.SPLIT, How.REST, "cost with penalty", "rest and take, by Cont and Kukanov"),
    PEG(When.NOW, Where.CHEAPEST_REST, How.PEG, "spread paid", "follow the best or the middle price"),
    POST_THEN_TAKE(
            When.THEN_SWEEP, Where.CHEAPEST_REST, How.PEG, "cost, completion", "rest until a deadline, then sweep"),
    ICEBERG(When.NOW, Where.CHEAPEST_REST, How.SLICES, "size shown", "the venue's iceberg, or slices of varied size"),
    LURK(When.AVAILABLE, Where.LADDER, How.TAKE, "size shown", "show nothing, and take when price and size appear"),
    TWAP(When.EVEN, Where.LADDER, How.TAKE, "against time average", "equal parts in time"),
    VWAP(When.VOLUME_CURVE, Where.LADDER, How.TAKE, "against VWAP", "parts by the instrument's volume curve"),
    PARTICIPATION(When.VOLUME_SHARE, Where.LADDER, How.TAKE, "share of volume", "a set share of the traded volume"),
    LEAST_IMPACT(When.IMPACT, Where.LADDER, How.TAKE, "cost and risk", "the schedule of Almgren and Chriss"),
    AT_CLOSE(When.NOW, Where.CHEAPEST_REST, How.AUCTION, "against settlement", "into the closing auction"),
    DARK_FIRST(When.THEN_SWEEP, Where.DARK, How.TAKE, "improvement", "dark pools at the middle price, then a sweep"),
    CLIENT_CROSS(When.THEN_SWEEP, Where.CROSS, How.REST, "improvement", "two clients meet at a venue, after exposure"),
    REQUEST_QUOTES(When.THEN_SWEEP, Where.QUOTES, How.TAKE, "cost at size", "a maker's quote if it beats the sweep"),
    SUBSTITUTE(When.NOW, Where.SUBSTITUTE, How.TAKE, "cost per unit", "equivalent instruments if they are cheaper");

    /** When lots are due. */
    public enum When {
        NOW,
        /** Now, and what is left at the deadline is swept. */
        THEN_SWEEP("duration"),
        AVAILABLE("min_lots"),
        EVEN("duration", "slices"),
        VOLUME_CURVE("duration", "slices"),
        VOLUME_SHARE("rate"),
        IMPACT("duration", "slices", "volatility", "temporary_impact", "permanent_impact", "risk_aversion");

        private final List<String> parameters;

        When(String... parameters) {
            this.parameters = List.of(parameters);
        }
    }

    /** Where due lots go. */
    public enum Where {
        NAMED("venue"),
        BEST_PRICE,
        BEST_NET,
        LADDER,
        SUREST("miss_cost"),
        OFFSETTING,
        SHORTEST_QUEUE,
        SPLIT("penalty"),
        CHEAPEST_REST,
        DARK("min_lots"),
        CROSS,
        QUOTES,
        SUBSTITUTE("allow");

        private final List<String> parameters;

        Where(String... parameters) {
            this.parameters = List.of(parameters);
        }
    }

    /** How they are placed. */
    public enum How {
        TAKE,
        TOGETHER,
        ALL_OR_NONE,
        REST,
        PEG("peg"),
        SLICES("display_lots"),
        AUCTION;

        private final List<String> parameters;

        How(String... parameters) {
            this.parameters = List.of(parameters);
        }

        /** Whether its orders trade at once or not at all. */
        public boolean takes() {
            return this == TAKE || this == TOGETHER || this == ALL_OR_NONE;
        }
    }

    /** A strategy as {@code calx broker strategies} lists it. */
    public record Description(
            String name, When when, Where where, How how, List<String> parameters, String measure, String rule) {}

    private static final Map<String, Strategy> BY_LABEL =
            Stream.of(values()).collect(Collectors.toMap(Strategy::label, strategy -> strategy));

    private final Description description;

    Strategy(When when, Where where, How how, String measure, String rule) {
        List<String> parameters = Stream.of(when.parameters, where.parameters, how.parameters)
                .flatMap(List::stream)
                .toList();
        String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
        description = new Description(label, when, where, how, parameters, measure, rule);
    }

    /** The strategy with this label; an empty one means {@link #SWEEP}. */
    public static Optional<Strategy> named(String label) {
        return Optional.ofNullable(label.isEmpty() ? SWEEP : BY_LABEL.get(label));
    }

    /** All of them, in order. */
    public static List<Description> descriptions() {
        return Stream.of(values()).map(strategy -> strategy.description).toList();
    }

    /** Its name in orders, such as {@code best-price}. */
    public String label() {
        return description.name();
    }

    public When when() {
        return description.when();
    }

    public Where where() {
        return description.where();
    }

    public How how() {
        return description.how();
    }

    List<String> parameters() {
        return description.parameters();
    }
}
