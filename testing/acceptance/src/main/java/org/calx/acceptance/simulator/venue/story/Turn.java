package org.calx.acceptance.simulator.venue.story;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One step as its action sees it. All its choices come from {@code random}, which no other step uses.
 *
 * @param isAmongRelated whether only related customers take the other side
 */
public record Turn(World world, Customer customer, RandomGenerator random, boolean isAmongRelated) {
    /** Creates a step in which any customer may take the other side. */
    public Turn(World world, Customer customer, RandomGenerator random) {
        this(world, customer, random, false);
    }

    /** Returns this step with only related customers on the other side. */
    public Turn amongRelated() {
        return new Turn(world, customer, random, true);
    }

    /** See {@link Caller#call(String, String, Object...)}. */
    public JsonNode call(String method, String fields, Object... values) {
        return customer.api().call(method, fields, values);
    }

    /** See {@link Caller#read}. */
    public JsonNode read(String method, String fields, Object... values) {
        return customer.api().read(method, fields, values);
    }

    /** True with this probability. */
    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Any item, or none of an empty list. */
    public <T> Optional<T> any(List<T> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(pick(items));
    }

    /** Any element of a JSON array that passes a filter. */
    public Optional<JsonNode> any(JsonNode array, Predicate<JsonNode> filter) {
        return any(array.valueStream().filter(filter).toList());
    }

    /** Any item of a list that is not empty. */
    public <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    /** Another customer who is present and has these traits. */
    public Optional<Customer> other(Trait... traits) {
        return any(world.customers().stream()
                .filter(other -> other != customer
                        && other.isPresent()
                        && (!isAmongRelated || other.is(Trait.RELATED))
                        && Stream.of(traits).allMatch(other::is))
                .toList());
    }

    /** The same step, continued by another customer. */
    public Turn as(Customer other) {
        return new Turn(world, other, random, isAmongRelated);
    }

    /** Whole cents between two positive bounds, uniform in the logarithm. */
    public BigDecimal amount(double min, double max) {
        return BigDecimal.valueOf(min * StrictMath.pow(max / min, random.nextDouble()))
                .setScale(2, RoundingMode.HALF_UP);
    }
}
