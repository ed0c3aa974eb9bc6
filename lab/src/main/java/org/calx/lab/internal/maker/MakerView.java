package org.calx.lab.internal.maker;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.model.Side;
import org.calx.sdk.CalxClient;
import tools.jackson.databind.JsonNode;

/** One reading of the maker's desk, as the page gets it. */
record MakerView(JsonNode json) {
    /** Longer than the tour's pause between two readings. */
    private static final long MAX_AGE_MS = 10_000;

    /** An option on the desk. Its month is named like {@code H100-2027-03-31}. */
    record Option(String month, BigDecimal forward, JsonNode series) {
        BigDecimal strike() {
            return series.path("strike").decimalValue();
        }

        BigDecimal volatility() {
            return series.path("volatility").decimalValue();
        }

        /** Returns how far the maker has moved this option's volatility from its fitted surface. */
        BigDecimal shift() {
            return volatility().subtract(series.path("fitted").decimalValue());
        }

        boolean isTwoSided() {
            return series.hasNonNull("bid") && series.hasNonNull("ask");
        }

        /** Returns the quote that an order of this side would take. */
        JsonNode quoteFor(Side side) {
            return series.path(side == Side.BUY ? "ask" : "bid");
        }

        private BigDecimal callTimeValue() {
            return series.path("value")
                    .decimalValue()
                    .subtract(forward.subtract(strike()).max(BigDecimal.ZERO));
        }
    }

    /** The maker computes its desk only after a request, so the first reading after a pause is empty. */
    static Optional<MakerView> read(CalxClient client) {
        return Optional.of(new MakerView(
                        client.call("public/calx.get_demo_maker", Map.of()).path(0)))
                .filter(view -> view.json.hasNonNull("desk") && view.ageMs() <= MAX_AGE_MS);
    }

    long ageMs() {
        return json.path("ageMs").asLong();
    }

    long quotedOptions() {
        return options(_ -> true)
                .filter(option -> option.series.hasNonNull("bid") || option.series.hasNonNull("ask"))
                .count();
    }

    /** Returns the quoted call whose price says most about volatility, unless only poor ones are quoted yet. */
    Optional<Option> bestCall() {
        BigDecimal maxTimeValue = calls().map(Option::callTimeValue).reduce(BigDecimal.ZERO, BigDecimal::max);
        return calls().filter(Option::isTwoSided)
                .max(Comparator.comparing(Option::callTimeValue))
                .filter(call -> call.callTimeValue().multiply(BigDecimal.TWO).compareTo(maxTimeValue) >= 0);
    }

    /** Returns a call of an earlier reading as it is now. */
    Optional<Option> find(Option earlier) {
        return calls().filter(call ->
                        call.month.equals(earlier.month) && call.strike().equals(earlier.strike()))
                .findFirst();
    }

    long lastTradeNumber() {
        return json.at("/trades/0/number").asLong(0);
    }

    /** Returns the maker's hedges on one side of a month's future, after the trade with this number. */
    List<JsonNode> hedges(String month, Side side, long afterNumber) {
        return json.path("trades")
                .valueStream()
                .filter(trade -> trade.path("number").asLong() > afterNumber)
                .filter(trade -> "HEDGE".equals(trade.path("kind").asString()))
                .filter(trade -> month.equals(trade.path("month").asString()))
                .filter(trade -> trade.path("lots").asLong() * side.sign() > 0)
                .toList();
    }

    /** Leaves out options that expire before their future, whose months have a second date after a slash. */
    private Stream<Option> calls() {
        return options(month -> month.path("open").asBoolean()
                        && !month.path("name").asString().contains("/"))
                .filter(option -> option.series.path("call").asBoolean());
    }

    private Stream<Option> options(Predicate<JsonNode> isWanted) {
        return json.at("/desk/months").valueStream().filter(isWanted).flatMap(MakerView::optionsOf);
    }

    private static Stream<Option> optionsOf(JsonNode month) {
        String name = month.path("name").asString();
        BigDecimal forward = month.path("forward").decimalValue();
        return month.path("options").valueStream().map(series -> new Option(name, forward, series));
    }
}
