package org.calx.broker.routing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.broker.internal.Conditions;
import org.calx.broker.money.Amounts;
import org.calx.model.Decimals;

/**
 * An order's checked parameters. Amounts are per lot, in the instrument's currency.
 *
 * @param missCostMicros what a missed fill costs, or 0 for two base ticks
 * @param penaltyMicros what a lot left at the deadline costs, or 0 for two spreads
 * @param impact null unless the strategy uses it
 * @param allowed the substitutes that the client consents to
 * @param decisionPriceMicros the price when the client decided to trade, or 0 for the arrival price
 * @param allocation the weight of each account that shares the order
 */
public record Parameters(
        String venue,
        long durationNs,
        int slices,
        long ratePpm,
        long minLots,
        long displayLots,
        boolean pegsToMiddle,
        long missCostMicros,
        long penaltyMicros,
        AlmgrenChriss impact,
        List<String> allowed,
        boolean immediateOrCancel,
        long decisionPriceMicros,
        Map<String, Long> allocation) {

    private static final List<String> COMMON = Stream.concat(
                    Stream.of(
                            "time_in_force", "position_effect", "type", "trigger_price", "decision_price", "allocate"),
                    Conditions.KEYS.stream())
            .toList();
    private static final Pattern DURATION = Pattern.compile("(\\d{1,8})(ms|s|m|h)");
    private static final Pattern SHARE = Pattern.compile(" *([\\w.-]+):([1-9]\\d{0,8}) *");
    private static final Map<String, Long> UNIT_MS = Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L);
    private static final long MAX_DURATION_MS = Duration.ofDays(1).toMillis();
    private static final long MAX_NUMBER = 1_000_000_000;
    private static final long MAX_TIME_MS = Long.MAX_VALUE / 1_000_000;
    private static final int MAX_SLICES = 10_000;
    private static final int MICRO_DIGITS = 6;

    /** @throws IllegalArgumentException naming the parameter that is unknown, missing or out of range */
    public static Parameters parse(Strategy strategy, Map<String, String> texts) {
        for (String key : texts.keySet()) {
            if (!COMMON.contains(key) && !strategy.parameters().contains(key)) {
                throw new IllegalArgumentException(strategy.label() + " has no parameter " + key + "; it takes "
                        + Stream.concat(strategy.parameters().stream(), COMMON.stream())
                                .collect(Collectors.joining(", ")));
            }
        }
        String timeInForce = texts.getOrDefault("time_in_force", "gtc");
        if (!List.of("gtc", "day", "ioc").contains(timeInForce)) {
            throw new IllegalArgumentException("time_in_force must be gtc, day or ioc");
        }
        checkEffectAndTrigger(strategy, texts);
        boolean immediate = "ioc".equals(timeInForce);
        if (immediate
                && (strategy.when() != Strategy.When.NOW || !strategy.how().takes())) {
            throw new IllegalArgumentException(strategy.label() + " waits, so its time_in_force cannot be ioc");
        }
        long durationMs = strategy.where() == Strategy.Where.QUOTES ? 500 : 60_000;
        return new Parameters(
                strategy.where() == Strategy.Where.NAMED ? required(texts, "venue") : "",
                TimeUnit.MILLISECONDS.toNanos(texts.containsKey("duration") ? durationMs(texts) : durationMs),
                (int) scaled(texts, "slices", 0, MAX_SLICES, 10),
                scaled(texts, "rate", MICRO_DIGITS, Amounts.MILLION - 1, Amounts.MILLION / 10),
                scaled(texts, "min_lots", 0, MAX_NUMBER, 1),
                scaled(texts, "display_lots", 0, MAX_NUMBER, 0),
                isSecond(texts, "peg", "best", "middle"),
                micros(texts, "miss_cost"),
                micros(texts, "penalty"),
                strategy.when() == Strategy.When.IMPACT ? impact(texts) : null,
                texts.containsKey("allow") ? List.of(texts.get("allow").strip().split(" *, *")) : List.of(),
                immediate,
                micros(texts, "decision_price"),
                texts.containsKey("allocate") ? allocation(texts.get("allocate")) : Map.of());
    }

    /**
     * The price of a trade that starts a stop order, or 0 for another order.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public static long triggerMicros(Map<String, String> texts) {
        return micros(texts, "trigger_price");
    }

    /**
     * An order's conditions.
     *
     * @throws IllegalArgumentException naming one that is out of range
     */
    public static Conditions conditions(Map<String, String> texts) {
        return new Conditions(
                scaled(texts, "expire_time", 0, MAX_TIME_MS, 0),
                micros(texts, "trail"),
                scaled(texts, "min_quantity", 0, MAX_NUMBER, 0),
                isSecond(texts, "reduce_only", "false", "true"));
    }

    private static void checkEffectAndTrigger(Strategy strategy, Map<String, String> texts) {
        String effect = texts.getOrDefault("position_effect", "any");
        if (!List.of("any", "open", "close", "close_today", "close_yesterday").contains(effect)) {
            throw new IllegalArgumentException(
                    "position_effect must be any, open, close, close_today or close_yesterday");
        }
        if (effect.startsWith("close_") && texts.containsKey("allocate")) {
            throw new IllegalArgumentException("a " + effect + " order cannot be allocated");
        }
        Conditions conditions = conditions(texts);
        if (conditions.isReduceOnly() && texts.containsKey("allocate")) {
            throw new IllegalArgumentException("a reduce_only order cannot be allocated");
        }
        boolean isStop = triggerMicros(texts) > 0 || conditions.trailMicros() > 0;
        if ((isSecond(texts, "type", "market", "market_limit") || conditions.minLots() > 0) && isStop) {
            throw new IllegalArgumentException("a stop cannot be market_limit or have a min_quantity");
        }
        if (conditions.minLots() > 0 && strategy.how() == Strategy.How.ALL_OR_NONE) {
            throw new IllegalArgumentException(strategy.label() + " cannot have a min_quantity");
        }
        if ((isStop || conditions.minLots() > 0 || texts.containsKey("type"))
                && (strategy.when() != Strategy.When.NOW
                        || !strategy.how().takes()
                        || strategy.where() == Strategy.Where.SUBSTITUTE)) {
            throw new IllegalArgumentException(
                    strategy.label() + " cannot have a type, a trigger_price, a trail or a min_quantity");
        }
    }

    private static AlmgrenChriss impact(Map<String, String> texts) {
        return new AlmgrenChriss(
                real(texts, "volatility"),
                real(texts, "temporary_impact"),
                texts.containsKey("permanent_impact") ? real(texts, "permanent_impact") : 0,
                real(texts, "risk_aversion"));
    }

    private static String required(Map<String, String> texts, String key) {
        if (!texts.containsKey(key)) {
            throw new IllegalArgumentException("the parameter " + key + " is missing");
        }
        return texts.get(key);
    }

    private static boolean isSecond(Map<String, String> texts, String key, String first, String second) {
        String text = texts.getOrDefault(key, first);
        if (!text.equals(first) && !text.equals(second)) {
            throw new IllegalArgumentException(key + " must be " + first + " or " + second);
        }
        return text.equals(second);
    }

    private static long durationMs(Map<String, String> texts) {
        Matcher text = DURATION.matcher(texts.get("duration"));
        long ms = text.matches() ? Long.parseLong(text.group(1)) * UNIT_MS.get(text.group(2)) : 0;
        if (ms < 1 || ms > MAX_DURATION_MS) {
            throw new IllegalArgumentException("duration must be from 1ms to 24h, such as 30s or 5m");
        }
        return ms;
    }

    private static long micros(Map<String, String> texts, String key) {
        return scaled(texts, key, MICRO_DIGITS, MAX_NUMBER * Amounts.MILLION, 0);
    }

    private static long scaled(Map<String, String> texts, String key, int digits, long max, long otherwise) {
        if (!texts.containsKey(key)) {
            return otherwise;
        }
        try {
            long value = Decimals.parse(texts.get(key), digits);
            if (value >= 1 && value <= max) {
                return value;
            }
        } catch (NumberFormatException | ArithmeticException _) {
            // Reported below, with what is allowed.
        }
        throw new IllegalArgumentException(
                key + " must be from " + Decimals.format(1, digits) + " to " + Decimals.format(max, digits));
    }

    private static double real(Map<String, String> texts, String key) {
        try {
            double value = new BigDecimal(required(texts, key)).doubleValue();
            if (value == 0 || value >= 1e-18 && value <= MAX_NUMBER) {
                return value;
            }
        } catch (NumberFormatException _) {
            // Reported below, with what is allowed.
        }
        throw new IllegalArgumentException(key + " must be a number from 0 to " + MAX_NUMBER);
    }

    private static Map<String, Long> allocation(String text) {
        Map<String, Long> weights = new LinkedHashMap<>();
        for (String part : text.split(",", -1)) {
            Matcher share = SHARE.matcher(part);
            if (!share.matches() || weights.put(share.group(1), Long.valueOf(share.group(2))) != null) {
                throw new IllegalArgumentException("allocate must name each account once, such as fund-a:60,fund-b:40");
            }
        }
        return weights;
    }
}
