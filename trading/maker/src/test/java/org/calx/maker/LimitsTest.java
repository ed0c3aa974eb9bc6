package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.maker.Picture.Quote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Figures are worked from the textbook's formulas for the call at the money: F = 2.5, σ = 0.6, T = 0.25, d1 = −d2 = 0.15, φ(d1) = 0.39448, N(d1) =
 * 0.55962, value 0.29809, 730 units a lot.
 */
class LimitsTest {
    private static final int PUT = Chain.CALL_AT_THE_MONEY + 1;
    private static final long MS = 1_000_000;
    private static final MakerSettings SETTINGS = Chain.settings(
            "greeks.weighted=vega / root_years", "grid.prices=-0.1", "grid.volatilities=0", "grid.days=100");

    private final Chain chain = new Chain();

    private double figure(Strategy strategy, String name) {
        strategy.decide(chain.picture());
        return strategy.desk().limits().stream()
                .filter(gauge -> gauge.name().equals(name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    /**
     * Of 100 lots. Gamma is φ/(Fσ√T) = 0.52597, vega Fφ√T = 0.49310, theta Fφσ/2√T = 0.59172, rho T times the value, vanna φ 0.15/σ, volga vega
     * 0.15²/σ, charm φ 0.15/2T, speed 1.5 gamma/F. The grid's only move leaves nothing of the premium of 21,760.
     */
    @ParameterizedTest
    @CsvSource({
        "delta, 55.962",
        "gamma, 1.3149",
        "vega, 359.96",
        "theta, 118.34",
        "rho, 54.401",
        "vanna, 0.098620",
        "volga, 0.13499",
        "charm, 0.032423",
        "speed, 0.019724",
        "weighted, 719.92",
        "grid-loss, 21760",
        "premium, 0.43521",
        "margin, 0.8",
        "margin-call, 11760",
        "round-trip, 7",
        "reply, 900"
    })
    void aLimitActsJustBelowItsFigureAndNotJustAbove(String name, double figure) {
        chain.callLots = 100;
        chain.vitals = new Vitals(50_000_000_000L, 40_000_000_000L, 0, 7 * MS, 900 * MS);
        for (double share : new double[] {0.998, 1.002}) {
            Strategy strategy = new Strategy(Parameters.change(
                    SETTINGS,
                    Map.of(
                            "limits." + name + ".most",
                            String.valueOf(share * figure),
                            "limits." + name + ".action",
                            "cancel")));
            assertThat(Chain.quotes(strategy.decide(chain.picture()), PUT)).hasSize(share < 1 ? 0 : 2);
        }
    }

    /** At 80 % the call is worth 2.5 (2 N(0.2) − 1) = 0.39630; and as much as today when the time has fallen to 9/16. */
    @Test
    void theGridMovesVolatilityAndTime() {
        chain.callLots = 1;
        Strategy strategy =
                new Strategy(Chain.settings("grid.prices=0", "grid.volatilities=0.2", "grid.days=0,39.921875"));
        strategy.decide(chain.picture());
        assertThat(strategy.desk().grid().getFirst().gain()).isCloseTo(71.69, within(0.05));
        assertThat(strategy.desk().grid().getLast().gain()).isCloseTo(0, within(0.05));
    }

    @Test
    void whoIsLongDeltaNeitherBuysCallsNorSellsPuts() {
        chain.futureLots = 6;
        List<Decision> decisions = new Strategy(Chain.settings("limits.delta.most=5", "limits.delta.action=stop-side"))
                .decide(chain.picture());
        assertThat(Chain.quotes(decisions, Chain.CALL_AT_THE_MONEY))
                .singleElement()
                .asString()
                .startsWith("SELL");
        assertThat(Chain.quotes(decisions, PUT)).singleElement().asString().startsWith("BUY");
    }

    @Test
    void sidesThatALimitAndARuleStopAddUp() {
        chain.callLots = -10;
        MakerSettings settings = Chain.settings("limits.vega.most=5", "limits.vega.action=stop-side");
        assertThat(Chain.quotes(new Strategy(settings).decide(chain.picture()), PUT))
                .singleElement()
                .asString()
                .startsWith("BUY");
        Rule rule = new Rule("careful", "grid_loss > 1.0", Limit.Action.STOP_BIDS);
        assertThat(Chain.quotes(new Strategy(settings, List.of(rule)).decide(chain.picture()), PUT))
                .isEmpty();
    }

    @Test
    void aFormulaMayDivideByTheTimeOnTheLastDate() {
        Strategy strategy = new Strategy(
                Parameters.change(SETTINGS, Map.of("limits.weighted.most", "1", "limits.weighted.action", "stop")));
        chain.years = 0;
        chain.callLots = 5;
        assertThat(figure(strategy, "weighted")).isZero();
    }

    @Test
    void aFormulaThatCannotBeComputedBreaksItsLimit() {
        chain.futureLots = 1;
        Strategy strategy = new Strategy(
                Chain.settings("greeks.odd=vega / gamma", "limits.odd.most=1e9", "limits.odd.action=stop-side"));
        assertThat(strategy.decide(chain.picture())).noneMatch(Decision.Place.class::isInstance);
    }

    /** No quote ever stands here, so each picture enters all twelve. */
    @Test
    void ratesAreOfTheLastSecond() {
        Strategy strategy = new Strategy(Chain.settings());
        for (int orders : new int[] {0, 12, 24, 24}) {
            assertThat(figure(strategy, "order-rate")).isEqualTo(orders);
            chain.timeNs += 500 * MS;
        }
        chain.callBid = new Quote(7, 27, 10, false);
        chain.ageNs = 3_000 * MS;
        assertThat(figure(strategy, "cancel-rate")).isZero();
        assertThat(figure(strategy, "cancel-rate")).isEqualTo(1);
    }

    @Test
    void selfTradesCountFromTheStartAndForOneDate() {
        Strategy strategy = new Strategy(Chain.settings());
        chain.vitals = new Vitals(0, 0, 5, 0, 0);
        assertThat(figure(strategy, "self-trades")).isZero();
        chain.vitals = new Vitals(0, 0, 7, 0, 0);
        assertThat(figure(strategy, "self-trades")).isEqualTo(2);
        chain.businessDay++;
        assertThat(figure(strategy, "self-trades")).isZero();
    }

    /** 0.39630 at 80 % against the mark of 0.29809. */
    @Test
    void aMistypedShiftShowsAgainstTheSecondModelAndAMoveDoesNot() {
        Strategy shifted =
                new Strategy(Chain.settings("shifts.a.months=all", "shifts.a.strike=2.5", "shifts.a.by=0.2"));
        assertThat(figure(shifted, "model-gap")).isCloseTo(9.82, within(0.02));
        chain.futureBidTicks += 5;
        chain.futureAskTicks += 5;
        assertThat(figure(new Strategy(Chain.settings()), "model-gap")).isLessThan(0.5);
    }

    /** Between 2.50 and 2.55 each day is ln 1.02 × √365 = 37.83 %. */
    @Test
    void realisedVolatilityCountsAfterFiveMoves() {
        Strategy strategy = new Strategy(Chain.settings());
        for (int day = 0; day <= 5; day++) {
            chain.futureBidTicks = 249 + day % 2 * 5;
            chain.futureAskTicks = chain.futureBidTicks + 2;
            assertThat(figure(strategy, "volatility-gap")).isCloseTo(day < 5 ? 0 : 22.17, within(0.05));
            chain.years -= 1.0 / 365;
        }
    }

    @Test
    void theLossOfTheDayOutlastsEveryChangeButThatOfItsLimit() {
        Strategy strategy = new Strategy(Chain.settings());
        strategy.decide(chain.picture());
        chain.equityMicros = -250_001_000_000L;
        assertThat(figure(strategy, "theoretical-loss")).isZero();
        chain.equityMicros = 0;
        strategy.change(Chain.settings("lots=5"));
        assertThat(Chain.quotes(strategy.decide(chain.picture()), PUT)).isEmpty();
        strategy.change(Chain.settings("limits.loss.most=300000"));
        assertThat(Chain.quotes(strategy.decide(chain.picture()), PUT)).hasSize(2);
    }

    /** The bounds in ticks are 29.8 × 1.25 + 2 for the call, and 250 × 1.05 + 2 for the future. */
    @Test
    void flatteningStaysWithinItsBoundEvenIfTheMarksFollowTheOffer() {
        Strategy strategy = new Strategy(Chain.settings());
        strategy.decide(chain.picture());
        chain.equityMicros = -250_001_000_000L;
        chain.callLots = -10;
        chain.othersAskTicks = 40;
        chain.futureBidTicks = 200;
        chain.futureAskTicks = 266;
        assertThat(strategy.decide(chain.picture()))
                .noneMatch(Decision.Take.class::isInstance)
                .anyMatch(Decision.Notice.class::isInstance);
        chain.markFactor = 1.4;
        assertThat(strategy.decide(chain.picture())).isEmpty();
        chain.othersAskTicks = 38;
        chain.futureAskTicks = 264;
        assertThat(strategy.decide(chain.picture()).stream().map(Decision::text))
                .containsExactly("take 4 BUY 10 up to 39", "take 1 BUY 6 up to 265");
    }

    /** While the maker is down, its owner withdraws, and 10 short calls rise by a tenth of 0.29809 on 730 hours. */
    @Test
    void aRestartKeepsTheDatesLossAndItsBreach(@TempDir Path folder) {
        chain.callLots = -10;
        ProfitFile before = new ProfitFile(folder.resolve("profit"));
        before.save(chain.picture(), -250_001_000_000L);
        before.save(chain.picture(), -1_000_000_000L);
        chain.equityMicros = -300_000_000_000L;
        chain.markFactor = 1.1;

        Strategy strategy = new Strategy(Chain.settings());
        ProfitFile after = new ProfitFile(folder.resolve("profit"));
        after.resume(chain.picture()).forEach(strategy::decide);
        assertThat(figure(strategy, "loss")).isCloseTo(1_217.6, within(0.1));
        assertThat(Chain.quotes(strategy.decide(chain.picture()), PUT)).isEmpty();
        chain.businessDay++;
        assertThat(after.resume(chain.picture())).isEmpty();
    }

    @Test
    void aSlowAnswerCountsForASecondAndAMissingOneUntilItComes() {
        ReplyTimes replies = new ReplyTimes();
        replies.sent("slow");
        replies.setTime(30 * MS);
        replies.sent("fast");
        replies.sent("lost");
        replies.setTime(40 * MS);
        replies.keepOnly(Set.of("lost"));
        assertThat(replies.vitals(0, 0, 0)).isEqualTo(new Vitals(0, 0, 0, 40 * MS, 10 * MS));
        replies.setTime(1_040 * MS);
        assertThat(replies.vitals(0, 0, 0)).isEqualTo(new Vitals(0, 0, 0, 0, 1_010 * MS));
    }
}
