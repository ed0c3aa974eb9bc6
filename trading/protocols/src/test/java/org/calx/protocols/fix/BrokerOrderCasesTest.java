package org.calx.protocols.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.sim.Rig;
import org.calx.broker.sim.Samples;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.model.Side;
import org.calx.testkit.venue.OrderCase;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The venue's table of order cases, through the broker's reading of FIX and its state machine, in virtual time. */
class BrokerOrderCasesTest {
    private static final String SYMBOL = Samples.H100.name();
    private static final long TICK_MICROS = 10_000;
    private static final long FIRST_DAY = 20_822;

    /** Longer than a market order looks for liquidity. */
    private static final long STEP_MS = 11_000;

    /** A child order can be neither post-only nor for the next auction, and a request has no deadline. */
    private static final Set<String> UNSUPPORTED = Set.of("post_only", "auction", "deadline");

    private static final Map<String, String> END_TIMES =
            Map.of("future", "20991231-00:00:00", "past", "20200101-00:00:00");
    private static final Map<String, String> TYPES = Map.of(
            "",
            "2",
            "limit",
            "2",
            "market",
            "1",
            "stop_limit",
            "4",
            "stop_market",
            "3",
            "trailing_stop",
            "3",
            "market_limit",
            "K");
    private static final Map<String, String> TIMES = Map.of("day", "0", "gtc", "1", "ioc", "3", "fok", "4");
    private static final Map<String, String> EFFECTS =
            Map.of("open", "O", "close", "C", "close_today", "T", "close_yesterday", "Y");

    private final Rig rig = new Rig(
            Samples.setup(List.of(Samples.venue("a", 1, 0, 0)), List.of(Samples.client("ann", "", Samples.FREE)), true),
            List.of("a"));
    private final Map<String, Map<String, String>> stated = new HashMap<>();
    private long day = FIRST_DAY;

    /** A client's position is net, so no case can keep long and short lots apart. */
    static Stream<Named<OrderCase>> cases() {
        return OrderCase.all().stream()
                .filter(each -> each.steps().stream().noneMatch(step -> "lots_apart".equals(step.verb())))
                .map(each -> Named.of(each.title(), each));
    }

    /** A case ends at the first term that the broker lacks, which must be rejected and not ignored. */
    @ParameterizedTest
    @MethodSource("cases")
    void meansWhatItDoesAtTheVenue(OrderCase given) {
        rig.pace(50, () -> {});
        rig.venue("a").mark(SYMBOL, 250 * TICK_MICROS);
        rig.venue("a").book(SYMBOL).add(Side.BUY, 249 * TICK_MICROS, 10);
        rig.venue("a").book(SYMBOL).add(Side.SELL, 251 * TICK_MICROS, 10);
        rig.run(STEP_MS);
        days(List.of());
        for (OrderCase.Step step : given.steps()) {
            if (!"expect".equals(step.verb())
                    && !Collections.disjoint(step.terms().keySet(), UNSUPPORTED)) {
                assertThat(isAccepted(step)).as(step.line()).isFalse();
                return;
            }
            switch (step.verb()) {
                case "expect" -> expect(step);
                case "other" ->
                    rig.venue("a")
                            .book(SYMBOL)
                            .add(
                                    "buy".equals(step.text("side")) ? Side.BUY : Side.SELL,
                                    step.number("price") * TICK_MICROS,
                                    step.number("lots"));
                case "next_day" -> days(List.of(new VenueNews.Settlement(SYMBOL, day++, 250 * TICK_MICROS, false)));
                default -> assertThat(isAccepted(step)).as(step.line()).isEqualTo(step.isAccepted());
            }
            rig.run("expect".equals(step.verb()) ? 0 : STEP_MS);
        }
    }

    private void days(List<VenueNews.Settlement> settlements) {
        rig.apply(new Input.Extended(new Change.News("a", new VenueNews.Days(day, settlements))));
    }

    private boolean isAccepted(OrderCase.Step step) {
        Map<String, String> terms = new HashMap<>("order".equals(step.verb()) ? Map.of() : stated.get(step.id()));
        terms.putAll(step.terms());
        try {
            OrderRequest request = OrderTerms.order(message(step.id(), terms), "ann", null);
            if ("amend".equals(step.verb())) {
                OrderView order = rig.reports().order("ann", step.id());
                OrderTerms.checkReplace(
                        message(step.id(), terms), request, order, rig.reports().submitted(order.orderId()));
            }
            rig.apply(
                    switch (step.verb()) {
                        case "order" -> new Input.Submit("ann", request);
                        case "amend" ->
                            new Input.Replace("ann", step.id(), step.id(), request.lots(), request.limitPriceMicros());
                        default -> new Input.Cancel("ann", step.id());
                    });
            stated.put(step.id(), terms);
            return true;
        } catch (BrokerException | MisfitException _) {
            return false;
        }
    }

    private static Fields message(String id, Map<String, String> terms) {
        StringBuilder fields =
                new StringBuilder("11=" + id + "|55=" + SYMBOL + "|40=" + TYPES.get(terms.getOrDefault("type", "")));
        terms.forEach((key, value) -> fields.append(
                switch (key) {
                    case "side" -> "|54=" + ("buy".equals(value) ? 1 : 2);
                    case "lots" -> "|38=" + value;
                    case "price" -> "|44=" + BigDecimal.valueOf(Long.parseLong(value), 2);
                    case "trigger" -> "|99=" + BigDecimal.valueOf(Long.parseLong(value), 2);
                    case "tif" -> "|59=" + (terms.containsKey("until") ? "6" : TIMES.get(value));
                    case "effect" -> "|77=" + EFFECTS.get(value);
                    case "until" -> "|126=" + END_TIMES.get(value);
                    case "deadline" -> "|62=" + END_TIMES.get(value);
                    case "trail" -> "|211=" + BigDecimal.valueOf(Long.parseLong(value), 2);
                    case "minimum" -> "|110=" + value;
                    case "display" -> "|111=" + value;
                    case "label" -> "|526=" + value;
                    case "reduce_only" -> "|18=E";
                    case "post_only" -> "|18=6";
                    case "auction" -> "|9108=Y";
                    case "type" -> "";
                    default -> throw new IllegalArgumentException(key);
                }));
        return Fields.of(fields.toString().replace('|', '\u0001'));
    }

    /** An order's own terms are not seen at the venue, which gets only limit orders. */
    private void expect(OrderCase.Step step) {
        OrderView order = rig.reports().order("ann", step.id());
        boolean isOpen = order.status() == OrderView.Status.OPEN;
        Map<String, String> seen = new HashMap<>(Map.of(
                "state", !isOpen ? "done" : order.workingLots() > 0 ? "open" : "waiting",
                "filled", Long.toString(order.filledLots()),
                "live", Long.toString(isOpen ? order.lots() - order.filledLots() : 0),
                "price", Long.toString(order.limitPriceMicros() / TICK_MICROS)));
        seen.keySet().retainAll(step.terms().keySet());
        assertThat(step.terms()).as(step.line() + ": " + order).containsAllEntriesOf(seen);
    }
}
