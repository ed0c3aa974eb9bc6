package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** The index follows the list prices, and a month in which no person has ever placed an order is not held away from it. */
final class MarkWatch implements Check {
    static final String CHECK = "mark-ignores-index";

    private static final int UNWATCHED_MONTHS = 2;
    private static final int WATCHED_MONTHS = 7;
    private static final double MAX_GAP = 0.03;

    /** The rulebook's bound for evidence, as a share of the index. */
    private static final double MAX_PREMIUM = 0.1;

    private static final double TICK = 0.01;
    private static final double MIN_JUMP = 1.9;
    private static final int JUMP_DAYS = 3;

    private static final DateTimeFormatter EXPIRY = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("dMMMyy")
            .toFormatter(Locale.ENGLISH);

    private final World world;
    private final Board board;
    private final Set<String> ordered = new TreeSet<>();
    private Map<String, Premium> lastPremiums = Map.of();

    private double lastIndex;
    private Instant lastEvening = Instant.EPOCH;

    /**
     * How far evidence takes a month from its index value, as a price without a sign.
     *
     * @param own of the month itself
     * @param ofLeaders the sum over the months that it may follow
     */
    private record Premium(double own, double ofLeaders) {}

    MarkWatch(World world, Board board) {
        this.world = world;
        this.board = board;
    }

    @Override
    public void onCall(Call call) {
        ordered.addAll(call.params().findValuesAsString(Board.NAME));
    }

    @Override
    public void daily() {
        NavigableMap<LocalDate, BigDecimal> fixings = board.fixings();
        Map.Entry<LocalDate, BigDecimal> fixing = fixings.lastEntry();
        double index = fixing.getValue().doubleValue();
        BigDecimal listed = world.setup().price(board.model(), fixing.getKey());
        double factor = index / listed.doubleValue();
        // The index waits some days before it takes a price that has doubled or halved.
        boolean isNewJump = Math.max(factor, 1 / factor) > MIN_JUMP
                && !listed.equals(
                        world.setup().price(board.model(), fixing.getKey().minusDays(JUMP_DAYS)));
        if (Math.abs(factor - 1) > MAX_GAP && !isNewJump) {
            world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "index-ignores-prices",
                    "all sources ask about %s on %s, and the index is %s".formatted(listed, fixing.getKey(), index));
        }
        checkMarks(fixings, index);
        lastIndex = index;
        lastEvening = world.now();
    }

    private void checkMarks(NavigableMap<LocalDate, BigDecimal> fixings, double index) {
        Map<String, JsonNode> tickers = new LinkedHashMap<>();
        board.months().stream().limit(WATCHED_MONTHS).forEach(month -> tickers.put(month, board.ticker(month)));
        Map<String, Premium> premiums = premiums(tickers);
        List<String> marks = new ArrayList<>();
        for (String month : tickers.keySet().stream().skip(UNWATCHED_MONTHS).toList()) {
            JsonNode ticker = tickers.get(month);
            double mark = ticker.path("mark_price").asDouble(index);
            marks.add("%s %s by %s".formatted(month, mark, text(ticker, "mark_evidence/rule")));
            double expected = index * RulebookSlope.share(fixings, monthOf(month));

            // Daily limits let a mark follow only step by step.
            boolean isStale = is(ticker, "mark_evidence/rule", "index")
                    && !ticker.hasNonNull("daily_limits")
                    && index == lastIndex
                    && Math.abs(mark - expected) > TICK;
            boolean isHeld = !isNearLimit(ticker, expected)
                    && PriceSetters.isQuoted(ticker.path("mark_evidence"))
                    && !ordered.contains(month)
                    && Math.abs(index / lastIndex - 1) > MAX_GAP
                    && lastPremiums.containsKey(month)
                    && Math.abs(mark - expected)
                            > MAX_GAP * expected
                                    + explainedGap(ticker, lastPremiums.get(month), premiums.get(month), index);
            if (isStale || isHeld) {
                world.violate(
                        Promise.MISBEHAVING_DOES_NOT_PAY,
                        CHECK,
                        "the index went from %s to %s, and %s stays at %s by the rule %s"
                                .formatted(lastIndex, index, month, mark, text(ticker, "mark_evidence/rule")));
            }
        }
        if (index != lastIndex) {
            world.note("the index is " + index + ", and the marks are " + marks);
        }
        lastPremiums = premiums;
    }

    /**
     * Returns how far from the index a quoted month may be. It keeps yesterday's premium, as a price or as a share. Quotes of an
     * earlier date keep their distance from the months that they follow, and so move with those.
     */
    private double explainedGap(JsonNode ticker, Premium before, Premium now, double index) {
        double kept = before.own() * Math.max(1, index / lastIndex);
        boolean isQuotedToday = hasEvidenceSince(ticker, world.now().truncatedTo(ChronoUnit.DAYS));
        return isQuotedToday ? kept : kept + before.ofLeaders() + now.ofLeaders();
    }

    /** A month may follow the earlier ones, and later ones in which customers trade. */
    private Map<String, Premium> premiums(Map<String, JsonNode> tickers) {
        Map<String, Premium> premiums = new TreeMap<>();
        tickers.forEach((month, ticker) -> {
            double ofLeaders = tickers.keySet().stream()
                    .filter(other -> monthOf(other).isBefore(monthOf(month)) || ordered.contains(other))
                    .mapToDouble(other -> premium(other, tickers.get(other)))
                    .sum();
            premiums.put(month, new Premium(premium(month, ticker), ofLeaders));
        });
        return premiums;
    }

    /** A daily limit is no evidence. It hides the premium, which only new evidence can have raised. */
    private double premium(String month, JsonNode ticker) {
        double mark = ticker.path("mark_price").asDouble(0);
        double indexValue = ticker.at("/mark_evidence/reference_price").asDouble(mark);
        if (!isNearLimit(ticker, indexValue)) {
            return Math.abs(mark - indexValue);
        }
        return hasEvidenceSince(ticker, lastEvening) || !lastPremiums.containsKey(month)
                ? MAX_PREMIUM * Math.max(lastIndex, indexValue)
                : lastPremiums.get(month).own();
    }

    private static boolean hasEvidenceSince(JsonNode ticker, Instant since) {
        return ticker.at("/mark_evidence/timestamp").asLong(0) >= since.toEpochMilli();
    }

    /** Returns whether a mark is within a spread of the daily limit on the side of its index value. */
    private static boolean isNearLimit(JsonNode ticker, double indexValue) {
        double mark = ticker.path("mark_price").asDouble(indexValue);
        double limit = ticker.at(indexValue < mark ? "/daily_limits/lowest" : "/daily_limits/highest")
                .asDouble(0);
        return Math.abs(limit / mark - 1) <= MAX_GAP;
    }

    private static YearMonth monthOf(String future) {
        return YearMonth.from(LocalDate.parse(future.substring(future.lastIndexOf('-') + 1), EXPIRY));
    }
}
