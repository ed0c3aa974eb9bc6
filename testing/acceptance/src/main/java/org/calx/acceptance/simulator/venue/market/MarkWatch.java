package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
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

    private static final int WATCHED_MONTHS = 7;
    private static final double MAX_GAP = 0.03;
    /** Just inside the 10 % at which quotes that ignore a large move would leave the mark. */
    private static final double NEAR_BOUND = 0.09;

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
    private Map<String, Double> lastGaps = Map.of();

    private double lastIndex;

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
        Map<String, Double> gaps = new TreeMap<>();
        List<String> marks = new ArrayList<>();
        for (String month :
                board.months().stream().limit(WATCHED_MONTHS).skip(2).toList()) {
            JsonNode ticker = board.ticker(month);
            double mark = ticker.path("mark_price").asDouble(index);
            marks.add("%s %s by %s".formatted(month, mark, text(ticker, "mark_evidence/rule")));
            double expected = index * RulebookSlope.share(fixings, monthOf(month));
            gaps.put(month, Math.abs(mark / expected - 1));
            // Daily limits let a mark follow only step by step.
            boolean isStale = is(ticker, "mark_evidence/rule", "index")
                    && !ticker.hasNonNull("daily_limits")
                    && index == lastIndex
                    && Math.abs(mark - expected) > TICK;
            double limit = ticker.at(expected < mark ? "/daily_limits/lowest" : "/daily_limits/highest")
                    .asDouble(0);
            // A maker that has followed most of a move may still lean on its inventory.
            double move = Math.abs(lastIndex / index - 1);
            double allowedLag = Math.clamp(move / 2, MAX_GAP, NEAR_BOUND);
            boolean isHeld = Math.abs(limit / mark - 1) > MAX_GAP
                    && PriceSetters.isQuoted(ticker.path("mark_evidence"))
                    && !ordered.contains(month)
                    && move > MAX_GAP
                    && gaps.get(month) > lastGaps.getOrDefault(month, 1.0) + allowedLag;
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
        lastGaps = gaps;
        lastIndex = index;
    }

    private static YearMonth monthOf(String future) {
        return YearMonth.from(LocalDate.parse(future.substring(future.lastIndexOf('-') + 1), EXPIRY));
    }
}
