package org.calx.supervision.surveillance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.calx.api.event.ExchangeEvent.InstrumentListed;
import org.calx.api.event.ExchangeEvent.MarkSet;
import org.calx.api.event.ExchangeEvent.MarketPhaseChanged;
import org.calx.api.event.ExchangeEvent.OrderAccepted;
import org.calx.api.event.ExchangeEvent.OrderCancelled;
import org.calx.api.event.ExchangeEvent.OrderRested;
import org.calx.api.event.ExchangeEvent.PositionChanged;
import org.calx.api.event.ExchangeEvent.ProductDefined;
import org.calx.api.event.ExchangeEvent.QuoteAnswered;
import org.calx.api.event.ExchangeEvent.RiskRulesSet;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VolatilityState;
import org.calx.supervision.history.Replay;
import org.calx.supervision.market.Order;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Abuse in pieces that are each too small for a rule. */
class SmallPatternsTest {
    private static final int TRADER = 1;
    private static final int OTHER = 2;

    private final List<Alert> alerts = new ArrayList<>();
    private Surveillance surveillance = new Surveillance(Threshold.defaults(), List.of(), alerts::add);
    private long nowNs;
    private long lastId;

    @BeforeEach
    void list() {
        apply(new ProductDefined(new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "hour")));
        IntStream.rangeClosed(1, 4)
                .forEach(id -> apply(new InstrumentListed(new InstrumentSpec(id, "M" + id, 1, 0, 0, 0, 1, 1))));
        rest(OTHER, Side.BUY, 240, 100_000);
    }

    private void apply(Record event) {
        assertThat(Replay.uses(event)).as("the service passes %s on", event).isTrue();
        nowNs += 10_000_000;
        surveillance = surveillance.apply(nowNs, event);
    }

    private long rest(int account, Side side, long ticks, long lots) {
        apply(new OrderAccepted(
                ++lastId, account, 1, side, OrderType.LIMIT, TimeInForce.DAY, false, ticks, lots, 0, 0, 0, 0));
        apply(new OrderRested(lastId, account, 1, side, ticks, lots));
        return lastId;
    }

    private void fill(long id) {
        Order order = surveillance.market().order(id);
        apply(new Trade(
                id, 1, order.priceTicks, order.remainingLots, order.side.opposite(), 0, OTHER, 0, 0, id, TRADER, 0, 0));
    }

    private void cancel(long id) {
        Order order = surveillance.market().order(id);
        apply(new OrderCancelled(
                id, TRADER, 1, order.side, order.priceTicks, order.remainingLots, CancelReason.REQUESTED));
    }

    private List<Long> ladder(Side side, int orders, long lots) {
        return IntStream.range(0, orders)
                .mapToObj(i -> rest(TRADER, side, 250 - side.sign() * (1 + i / 2), lots))
                .toList();
    }

    private List<String> rules() {
        return alerts.stream()
                .filter(alert -> alert.groupId() == TRADER)
                .map(Alert::rule)
                .filter(rule -> rule.matches("layering|spoofing|wash_trade"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "11, 24, 1, layering",
        "8, 5, 2, ''",
        "8, 5, 3, layering",
        "1, 300, 9, ''",
        "1, 300, 10, spoofing",
        "2, 60, 20, ''"
    })
    void ordersAgainstAGenuineHundredLots(int orders, long lots, int cycles, String rule) {
        for (int i = 0; i < cycles; i++) {
            long genuine = rest(TRADER, Side.SELL, 251, 100);
            List<Long> layers = ladder(Side.BUY, orders, lots);
            fill(genuine);
            layers.forEach(this::cancel);
        }
        assertThat(String.join(" ", rules())).isEqualTo(rule);
    }

    /** CME's GPU2 has a spot-month limit of 5,500, and levels of 11,000 in one month and 16,500 in all. */
    @ParameterizedTest
    @CsvSource({
        "11000, 5500, ''",
        "11001, 0, this month; the accountability level is 11000",
        "-9000, -7501, all months; the accountability level is 16500",
        "9000, -9000, ''"
    })
    void positionsAboveAnAccountabilityLevel(long firstLots, long secondLots, String alert) {
        surveillance = new Surveillance(
                Map.of(Threshold.ACCOUNTABLE_MONTH, 2.0, Threshold.ACCOUNTABLE_ALL_MONTHS, 3.0),
                List.of(),
                alerts::add);
        list();
        apply(new RiskRulesSet(new RiskRules(1, VolatilityState.NORMAL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 5, 5_500, 0)));
        apply(new PositionChanged(TRADER, 1, firstLots, 0));
        apply(new PositionChanged(TRADER, 2, secondLots, 0));

        assertThat(alerts.stream().filter(each -> each.rule().equals("accountability")))
                .hasSize(alert.isEmpty() ? 0 : 1)
                .allMatch(each -> each.summary().contains(alert));
    }

    @ParameterizedTest
    @CsvSource({"LIMIT, 248, true", "MARKET, 248, false", "MARKET, 220, true"})
    void aMarketOrderIsAFatFingerOnlyByItsFills(OrderType type, long fillTicks, boolean isAlert) {
        apply(new MarkSet(1, 2_500_000));
        apply(new OrderAccepted(++lastId, TRADER, 1, Side.SELL, type, TimeInForce.DAY, false, 218, 1, 0, 0, 0, 0));
        apply(new Trade(1, 1, fillTicks, 1, Side.SELL, lastId, TRADER, 0, 0, 0, OTHER, 0, 0));

        assertThat(alerts)
                .filteredOn(alert -> alert.groupId() == TRADER)
                .extracting(Alert::rule)
                .isEqualTo(isAlert ? List.of("fat_finger") : List.of());
    }

    /** It sells its last lot on offer, and withdraws bids for 60. */
    @ParameterizedTest
    @CsvSource({"true, -30, ''", "true, 0, layering", "true, -1, layering", "true, 30, layering", "false, -30, layering"
    })
    void quotesThatBuyAPositionBackAreNoLayers(boolean areQuotes, long positionLots, String rule) {
        apply(new PositionChanged(TRADER, 1, positionLots, 0));
        long ask = rest(TRADER, Side.SELL, 251, 1);
        List<Long> bids = ladder(Side.BUY, 6, 10);
        if (areQuotes) {
            bids.forEach(id -> apply(new QuoteAnswered(TRADER, 1, 1, id, RejectReason.NONE, 0, RejectReason.NONE)));
        }
        fill(ask);
        bids.forEach(this::cancel);

        assertThat(String.join(" ", rules())).isEqualTo(rule);
    }

    @Test
    void aMakerWhoseLadderIsSweptAndWhoPullsTheOtherIsClean() {
        for (int i = 0; i < 20; i++) {
            List<Long> asks = ladder(Side.SELL, 8, 10);
            List<Long> bids = ladder(Side.BUY, 8, 10);
            asks.forEach(this::fill);
            bids.forEach(this::cancel);
        }
        assertThat(rules()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2000, 0, 1", "2000, 30, 1", "2000, 400, 0", "1, 30, 0"})
    void twoSelfTradesInEachOfFourContractMonths(long lots, int daysApart, int expected) {
        for (int month = 1; month <= 4; month++) {
            apply(new MarketPhaseChanged(1, 20_000 + month * daysApart, MarketPhase.OPEN));
            for (int i = 0; i < 2; i++) {
                apply(new Trade(++lastId, month, 250, lots, Side.BUY, 0, TRADER, 0, 0, 0, TRADER, 0, 0));
            }
        }
        assertThat(rules()).hasSize(expected);
    }
}
