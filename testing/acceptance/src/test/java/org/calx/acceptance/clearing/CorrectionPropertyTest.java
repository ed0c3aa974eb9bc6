package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.clearing.ClearingVenue.CALL;
import static org.calx.acceptance.clearing.ClearingVenue.DAY;
import static org.calx.acceptance.clearing.ClearingVenue.DEC;
import static org.calx.acceptance.clearing.ClearingVenue.JAN;
import static org.calx.acceptance.clearing.ClearingVenue.MAKER;
import static org.calx.acceptance.clearing.ClearingVenue.PERPETUAL;
import static org.calx.acceptance.clearing.ClearingVenue.SPREAD;
import static org.calx.acceptance.clearing.ClearingVenue.USD;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketPhase;
import org.calx.model.ProtocolVersion;
import org.calx.model.Side;
import org.calx.view.AccountView;
import org.calx.view.BusinessDayTrades;
import org.calx.view.Candle;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.Resolution;
import org.calx.view.VenueMirror;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A run with a trade and its bust ends like the run without the trade; one with an adjustment like the run at the new price. */
class CorrectionPropertyTest {
    private static final int STEPS = 48;
    private static final int ACCOUNTS = 3;
    private static final long STEP_NS = 25_000_000_000L;
    private static final int[] INSTRUMENTS = {DEC, DEC, JAN, CALL, PERPETUAL, SPREAD};

    private enum Path {
        BOOK,
        BLOCK,
        IMPLIED
    }

    /** @param newTicks null for a bust @param correctedAt the step after which it is corrected; beyond the last for never */
    private record Deal(
            Path path, int buyer, int seller, int instrument, long lots, long ticks, Long newTicks, int correctedAt) {}

    static LongStream seeds() {
        return ClearingVenue.seeds(25);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aCorrectedTradeLeavesNoTrace(long seed) {
        Random random = new Random(seed);
        List<Deal> deals =
                IntStream.range(0, STEPS).mapToObj(step -> deal(random, step)).toList();

        ClearingVenue corrected = run(deals, true);
        ClearingVenue clean = run(deals, false);

        assertThat(clearing(corrected.image())).as("core, seed %d", seed).isEqualTo(clearing(clean.image()));
        assertThat(clearing(corrected.mirror)).as("mirror, seed %d", seed).isEqualTo(clearing(clean.image()));
        assertThat(history(corrected)).as("history, seed %d", seed).isEqualTo(history(clean));
    }

    private static Deal deal(Random random, int step) {
        int instrument = INSTRUMENTS[random.nextInt(INSTRUMENTS.length)];
        long middle = instrument == CALL ? 12 : instrument == SPREAD ? 0 : 250;
        int buyer = 1 + random.nextInt(ACCOUNTS);
        int seller = 1 + random.nextInt(ACCOUNTS);
        Path other =
                instrument == SPREAD ? Path.IMPLIED : instrument == DEC && buyer != seller ? Path.BLOCK : Path.BOOK;
        boolean isAdjusted = instrument != SPREAD && random.nextBoolean();
        return new Deal(
                random.nextBoolean() ? other : Path.BOOK,
                buyer,
                seller,
                instrument,
                1 + random.nextInt(9),
                middle + random.nextInt(-9, 10),
                isAdjusted ? Long.valueOf(middle + random.nextInt(-9, 10)) : null,
                random.nextInt(3) == 0 ? random.nextInt(step, STEPS) : STEPS);
    }

    /** Two business dates, with funding and a payment term between them, and a settlement window at the end of each. */
    private static ClearingVenue run(List<Deal> deals, boolean withErrors) {
        ClearingVenue venue = new ClearingVenue(ProtocolVersion.newest(), 300_000, USD);
        IntStream.rangeClosed(1, ACCOUNTS).forEach(account -> venue.deposit(account, 100_000 * USD));
        venue.done(venue.client.setPaymentTerm(1, 3));
        long startNs = venue.exchange.nowNs();
        List<List<ErrorTrade>> made = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            venue.exchange.pass(startNs + (step + 1) * STEP_NS - venue.exchange.nowNs());
            Deal deal = deals.get(step);
            int before = venue.trades.size();
            if (withErrors || deal.correctedAt == STEPS || deal.newTicks != null) {
                make(venue, deal, withErrors || deal.correctedAt == STEPS ? deal.ticks : deal.newTicks);
            }
            made.add(List.copyOf(venue.trades.subList(before, venue.trades.size())));
            for (int earlier = 0; withErrors && earlier <= step; earlier++) {
                if (deals.get(earlier).correctedAt == step) {
                    correct(venue, made.get(earlier), deals.get(earlier).newTicks);
                }
            }
            followCalendar(venue, step);
        }
        venue.settle();
        return venue;
    }

    private static void followCalendar(ClearingVenue venue, int step) {
        if (step % (STEPS / 2) == STEPS / 4) {
            venue.phase(MarketPhase.CLOSING);
            venue.exchange.restart();
        } else if (step == STEPS / 2 - 1) {
            // A settlement price that is published stays, so the first date's does not come from its trades.
            for (int id : List.of(DEC, JAN, CALL, PERPETUAL)) {
                venue.done(venue.client.setSettlementPrice(id, DAY, id == CALL ? 130_000 : 2_530_000));
            }
            venue.settle();
            venue.done(venue.client.publishFixing(new Fixing(3, DAY, 2_470_000, 5, FixingStatus.FINAL)));
            venue.done(venue.client.payFunding(PERPETUAL, DAY));
            venue.open(DAY + 1);
        }
    }

    private static void make(ClearingVenue venue, Deal deal, long ticks) {
        switch (deal.path) {
            case BOOK -> venue.trade(deal.buyer, deal.seller, deal.instrument, deal.lots, ticks);
            case BLOCK -> {
                BlockTerms terms = new BlockTerms(deal.instrument, BlockKind.BLOCK, Side.BUY, ticks, deal.lots);
                long block = venue.done(venue.client.proposeBlock(deal.buyer, terms, 1, 2));
                venue.done(venue.client.confirmBlock(deal.seller, block, terms.opposite(), 1, 2));
            }
            case IMPLIED -> {
                venue.order(deal.seller, DEC, -deal.lots, 250 + ticks);
                venue.order(MAKER, JAN, deal.lots, 250);
                venue.order(deal.buyer, SPREAD, deal.lots, ticks);
            }
        }
    }

    private static void correct(ClearingVenue venue, List<ErrorTrade> trades, Long newTicks) {
        for (ErrorTrade trade : trades) {
            if (trade.instrumentId() != SPREAD) {
                venue.done(
                        newTicks == null ? venue.client.bustTrade(trade) : venue.client.adjustTrade(trade, newTicks));
            }
        }
    }

    private static List<Object> clearing(VenueMirror mirror) {
        List<Object> facts = new ArrayList<>();
        for (AccountView account : mirror.accounts().all()) {
            facts.add(List.of(
                    account.name,
                    account.balanceMicros(Currency.USD),
                    account.requirementMicros(Currency.USD),
                    account.deferred().heldMicros(Currency.USD)));
            for (InstrumentView instrument : mirror.listings().instruments()) {
                PositionView held = account.position(instrument);
                facts.add(List.of(
                        instrument.spec.symbol(),
                        held.lots(),
                        held.openValueMicros(),
                        held.entryValueMicros(),
                        held.realisedMicros()));
            }
        }
        mirror.listings()
                .instruments()
                .forEach(each -> facts.add(List.of(each.settlementMicros(), each.openInterestLots())));
        return facts;
    }

    private static List<Object> history(ClearingVenue venue) {
        List<Object> facts = new ArrayList<>();
        for (InstrumentView instrument : venue.mirror.listings().instruments()) {
            facts.add(instrument.dayStats(venue.exchange.nowNs()));
            BusinessDayTrades today = instrument.dayTrades;
            facts.add(
                    today.areOf(venue.day)
                            ? List.of(
                                    today.openTicks(), today.highTicks(), today.lowTicks(), today.volumeLots(venue.day))
                            : "none");
            instrument
                    .tape
                    .newestFirst()
                    .forEachRemaining(trade -> facts.add(List.of(trade.priceTicks(), trade.quantityLots())));
            for (Resolution resolution : Resolution.values()) {
                for (Candle bar : instrument.candles(resolution).oldestFirst()) {
                    facts.add(List.of(
                            bar.startMs,
                            bar.openTicks(),
                            bar.highTicks(),
                            bar.lowTicks(),
                            bar.closeTicks(),
                            bar.volumeLots(),
                            bar.costTicks()));
                }
            }
        }
        for (AccountView account : venue.mirror.accounts().all()) {
            account.tradesNewestFirst()
                    .forEachRemaining(own -> facts.add(List.of(own.trade().priceTicks(), own.feeMicros())));
        }
        venue.mirror
                .blocks()
                .tradedNewestFirst()
                .forEach(block -> facts.add(block.getFirst().priceTicks()));
        return facts;
    }
}
