package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.calx.acceptance.simulation.RandomOrders.Feature;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ClearingBounds;
import org.calx.model.HaltSubject;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Order features, on every path by which an order fills, in every state of the market. Each run is checked by the simulator's model and its
 * trading properties, against a replica that restarts from snapshots, and against what a gateway shows. {@code -Dcalx.seed=N} sets the
 * first seed.
 */
class FeatureMatrixTest {
    private static final int STEPS = 300;
    private static final long FIRST_SEED = Seeds.get();
    private static final int SEEDS = Integer.getInteger("calx.seeds", 80);
    private static final int MAX_SEEDS = 2_000;

    /** How an order fills. */
    private enum Path {
        PRICE_TIME,
        PRO_RATA,
        IMPLIED_IN,
        IMPLIED_OUT,
        AUCTION,
        SPREAD_AFTER_CALL,
        LIQUIDATION
    }

    private final Map<Path, Set<Feature>> reached = new EnumMap<>(Path.class);

    @Test
    void everyFeatureKeepsItsPromiseOnEveryPath() {
        // Some pairs are rare, so further seeds run until each has filled.
        for (int i = 0; i < SEEDS || i < MAX_SEEDS && !unreached().isEmpty(); i++) {
            forSeeds(FIRST_SEED + i, 1, seed -> count(new RandomTradingDays(seed, HaltSubject.PRODUCT).run(STEPS)));
        }

        assertThat(unreached()).as("features that have not filled, by path").isEmpty();
    }

    private Map<Path, Set<Feature>> unreached() {
        Map<Path, Set<Feature>> missing = new EnumMap<>(Path.class);
        for (Path path : Path.values()) {
            missing.put(path, EnumSet.range(Feature.LINKED, Feature.STOP));
        }
        missing.get(Path.AUCTION).add(Feature.AUCTION_ONLY);
        missing.get(Path.PRICE_TIME).add(Feature.AT_ONCE);

        reached.forEach((path, features) -> missing.get(path).removeAll(features));
        missing.values().removeIf(Set::isEmpty);
        return missing;
    }

    @Test
    void haltingAProductHasTheEffectsOfHaltingItsMarket() {
        forSeeds(FIRST_SEED, SEEDS / 4, FeatureMatrixTest::compareHaltLevels);
    }

    @Test
    void anAuctionIndicatesTheLotsOfAQuoteGroupThatTradesWithItselfAtItsDeltaLimit() {
        compareHaltLevels(731);
    }

    @Test
    @Tag("long")
    void newSeedsKeepThePromisesToo() {
        forSeeds(FIRST_SEED + SEEDS, 1_000, FeatureMatrixTest::compareHaltLevels);
    }

    @Test
    void settlementAndInterestInStepsMixWithEverythingElse() {
        forSeeds(FIRST_SEED, SEEDS / 40, FeatureMatrixTest::runWithCrowd);
    }

    @Test
    @Tag("long")
    void stepsDoSoWithNewSeedsToo() {
        forSeeds(FIRST_SEED + SEEDS, 20, FeatureMatrixTest::runWithCrowd);
    }

    private static void runWithCrowd(long seed) {
        // Either side of the number at which a third step is needed.
        int holders = 2 * ClearingBounds.ACCOUNTS_PER_STEP - 2 * Math.floorMod(seed, 4);
        RandomTradingDays days = new RandomTradingDays(seed, HaltSubject.PRODUCT, holders);
        do {
            days.run(2 * STEPS);
        } while (days.venue.events.stream().noneMatch(ExchangeEvent.SettlementStepped.class::isInstance));
    }

    private static void forSeeds(long first, int count, LongConsumer test) {
        for (long seed = first; seed - first < count; seed++) {
            try {
                test.accept(seed);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void compareHaltLevels(long seed) {
        List<ExchangeEvent> ofMarket = effects(seed, HaltSubject.MARKET);
        List<ExchangeEvent> ofProduct = effects(seed, HaltSubject.PRODUCT);
        for (int i = 0; i < Math.min(ofMarket.size(), ofProduct.size()); i++) {
            assertThat(ofProduct.get(i)).as("effect %d", i).isEqualTo(ofMarket.get(i));
        }
        assertThat(ofProduct).hasSameSizeAs(ofMarket);
    }

    /** All events but those that name the halt, or are about the log itself. */
    private static List<ExchangeEvent> effects(long seed, HaltSubject halted) {
        return new RandomTradingDays(seed, halted)
                .run(STEPS).venue.events.stream()
                        .filter(event -> !(event instanceof ExchangeEvent.HaltSet
                                || event instanceof ExchangeEvent.MarketPhaseChanged
                                || event instanceof ExchangeEvent.CommandResult
                                || event instanceof ExchangeEvent.TimerFired
                                || event instanceof ExchangeEvent.RiskArraySet))
                        .toList();
    }

    /** Notes which features have filled by which path. */
    private void count(RandomTradingDays run) {
        Set<Long> resting = new HashSet<>();
        Path ofLegs = null;
        int legsToCome = 0;
        for (int i = 0; i < run.venue.events.size(); i++) {
            switch (run.venue.events.get(i)) {
                case ExchangeEvent.OrderRested e -> resting.add(e.orderId());
                case ExchangeEvent.OrderAmended e when !e.priorityKept() -> resting.remove(e.orderId());
                case ExchangeEvent.SpreadOrderFilled e -> {
                    boolean allRest = run.venue.events.stream()
                            .skip(i)
                            .filter(ExchangeEvent.Trade.class::isInstance)
                            .limit(2)
                            .allMatch(leg -> resting.contains(((ExchangeEvent.Trade) leg).aggressorOrderId()));
                    ofLegs = e.aggressor() ? Path.IMPLIED_IN : allRest ? Path.SPREAD_AFTER_CALL : Path.IMPLIED_OUT;
                    legsToCome = 2;
                }
                case ExchangeEvent.Trade e -> note(run, legsToCome-- > 0 ? ofLegs : path(run, e, resting), e);
                default -> {}
            }
        }
    }

    private static Path path(RandomTradingDays run, ExchangeEvent.Trade trade, Set<Long> resting) {
        if (resting.contains(trade.aggressorOrderId())) {
            return Path.AUCTION;
        }

        boolean isLiquidation = run.liquidationIds.contains(trade.aggressorOrderId());
        return isLiquidation ? Path.LIQUIDATION : run.isProRata ? Path.PRO_RATA : Path.PRICE_TIME;
    }

    private void note(RandomTradingDays run, Path path, ExchangeEvent.Trade trade) {
        Set<Feature> features = reached.computeIfAbsent(path, _ -> EnumSet.noneOf(Feature.class));
        features.addAll(run.features.getOrDefault(trade.aggressorOrderId(), Set.of()));
        features.addAll(run.features.getOrDefault(trade.restingOrderId(), Set.of()));
    }
}
