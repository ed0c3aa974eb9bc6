package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.maker.Decision.Amend;
import org.calx.maker.Decision.Cancel;
import org.calx.maker.Decision.DayEnded;
import org.calx.maker.Decision.LimitChanged;
import org.calx.maker.Decision.Place;
import org.calx.maker.Decision.Take;
import org.calx.maker.Picture.Quote;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/**
 * The call at the money is worth 0.2980 by Black-76: 2.5 (2 N(0.15) - 1) with N(0.15) = 0.55962. Its vega is 2.5 φ(0.15) √0.25 = 0.4931, half a
 * tick for a point of volatility, and its delta N(0.15).
 */
class StrategyTest {
    private static final MakerSettings USUAL = MakerSettings.usual(List.of("H100"));

    private final Chain chain = new Chain();
    private final Strategy strategy = new Strategy(USUAL.withDistance(USUAL.inventory(), 1, 0));

    @Test
    void everyOptionIsQuotedOnBothSidesOfItsValue() {
        List<Decision> decisions = strategy.decide(chain.picture());

        assertThat(decisions).hasSize(12).allMatch(Place.class::isInstance);
        assertThat(decisions)
                .contains(
                        new Place(Chain.CALL_AT_THE_MONEY, Side.BUY, 29, 10),
                        new Place(Chain.CALL_AT_THE_MONEY, Side.SELL, 31, 10));
    }

    /** Half of the future's spread is a tick, of which the call's delta asks for 0.56: 29.80 less 1.06 is 28.74, and with it 30.86. */
    @Test
    void whoTradesPaysForTheHedge() {
        Strategy careful = new Strategy(USUAL.withDistance(USUAL.inventory(), 1, 1));
        assertThat(ofCall(careful.decide(chain.picture())))
                .containsExactly(
                        new Place(Chain.CALL_AT_THE_MONEY, Side.BUY, 28, 10),
                        new Place(Chain.CALL_AT_THE_MONEY, Side.SELL, 31, 10));
    }

    @Test
    void onlyWhatHasMovedIsReplaced() {
        chain.callBid = new Quote(7, 29, 10, false);
        chain.callAsk = new Quote(8, 31, 10, false);
        assertThat(ofCall(strategy.decide(chain.picture()))).isEmpty();

        // Two ticks up move the call by 1.1, to 0.3093: the offer is too near, the bid a tick further than it could be.
        chain.futureBidTicks += 2;
        chain.futureAskTicks += 2;
        assertThat(ofCall(strategy.decide(chain.picture())))
                .containsExactly(new Amend(Chain.CALL_AT_THE_MONEY, Side.SELL, 8, 32, 10));

        // Two more, to 0.3206, and the offer goes first.
        chain.futureBidTicks += 2;
        chain.futureAskTicks += 2;
        chain.callAsk = new Quote(8, 32, 10, false);
        assertThat(ofCall(strategy.decide(chain.picture())))
                .containsExactly(
                        new Amend(Chain.CALL_AT_THE_MONEY, Side.SELL, 8, 33, 10),
                        new Amend(Chain.CALL_AT_THE_MONEY, Side.BUY, 7, 31, 10));
    }

    /**
     * Between pictures the quotes stand where they were sent. Two ticks up bring the offer of the call to 32 as in a picture; the same prices
     * again change nothing, and back again the bid, left at 29, is right and the offer a tick too far, as it may be.
     */
    @Test
    void aTickOfTheFutureMovesQuotesBetweenPictures() {
        strategy.decide(chain.picture());
        strategy.tick(Chain.MONTH, chain.futureBidTicks + 2, chain.futureAskTicks + 2);
        assertThat(ofCall(strategy.quotes().decisions()))
                .containsExactly(new Place(Chain.CALL_AT_THE_MONEY, Side.SELL, 32, 10));

        strategy.tick(Chain.MONTH, chain.futureBidTicks + 2, chain.futureAskTicks + 2);
        assertThat(strategy.quotes().decisions()).isEmpty();
        strategy.tick(Chain.MONTH, chain.futureBidTicks, chain.futureAskTicks);
        assertThat(ofCall(strategy.quotes().decisions())).isEmpty();
    }

    /**
     * At least three ticks from 29.80 are 26 and 33. Where no more than 4 ticks and 15 lots are owed, the 3 too many are taken from both sides, by
     * their shares of the way: 28 and 32.
     */
    @Test
    void whatIsOwedIsQuotedNoWiderThanTheDutyAllows() {
        Strategy wide = new Strategy(USUAL.withDistance(USUAL.inventory(), 6, 0));
        assertThat(ofCall(wide.decide(chain.picture())))
                .containsExactly(
                        new Place(Chain.CALL_AT_THE_MONEY, Side.BUY, 26, 10),
                        new Place(Chain.CALL_AT_THE_MONEY, Side.SELL, 33, 10));

        chain.callOwed = new Picture.Owed(15, 4, 0);
        assertThat(ofCall(wide.decide(chain.picture())))
                .containsExactly(
                        new Place(Chain.CALL_AT_THE_MONEY, Side.BUY, 28, 15),
                        new Place(Chain.CALL_AT_THE_MONEY, Side.SELL, 32, 15));
    }

    @Test
    void whereLittleMayGoAQuoteThatFailsItsDutyGoesFirst() {
        MakerSettings little = Chain.settings("most-commands=2");
        assertThat(ofCall(new Strategy(little).decide(chain.picture()))).isEmpty();

        chain.callOwed = new Picture.Owed(10, 4, 0);
        assertThat(ofCall(new Strategy(little).decide(chain.picture()))).hasSize(2);

        chain.callBid = new Quote(7, 20, 10, false);
        chain.callAsk = new Quote(8, 40, 10, false);
        assertThat(ofCall(new Strategy(little).decide(chain.picture()))).hasSize(2);
    }

    /** 20 calls have a delta of 11.19 lots, which is hedged to half of the band of 3. */
    @Test
    void deltaBeyondTheBandIsHedgedInTheFuture() {
        chain.callLots = 5;
        assertThat(strategy.decide(chain.picture())).noneMatch(Take.class::isInstance);

        chain.callLots = 20;
        assertThat(strategy.decide(chain.picture())).contains(new Take(Chain.MONTH, Side.SELL, 247, 10));
    }

    /** With 200 lots, the most that may be held, only the offer is left. */
    @Test
    void anOptionAtItsLimitIsQuotedOnOneSide() {
        chain.callLots = 200;
        chain.futureLots = -110;
        chain.callBid = new Quote(7, 29, 10, false);

        List<Decision> decisions = ofCall(strategy.decide(chain.picture()));

        assertThat(decisions).contains(new Cancel(Chain.CALL_AT_THE_MONEY, Side.BUY, 7));
        assertThat(decisions).anyMatch(decision -> decision instanceof Place place && place.side() == Side.SELL);
    }

    @Test
    void silenceTakesTheQuotesAwayUntilTheVenueIsHeardAgain() {
        chain.callBid = new Quote(7, 29, 10, false);
        chain.ageNs = 2_500_000_000L;
        List<Decision> silent = strategy.decide(chain.picture());
        assertThat(silent)
                .hasSize(2)
                .contains(new Cancel(Chain.CALL_AT_THE_MONEY, Side.BUY, 7))
                .anyMatch(decision ->
                        decision instanceof LimitChanged changed && changed.action() == Limit.Action.CANCEL);

        chain.ageNs = 0;
        assertThat(strategy.decide(chain.picture()))
                .anyMatch(decision -> decision instanceof LimitChanged changed && changed.action() == null)
                .anyMatch(Place.class::isInstance);
    }

    @Test
    void quotesAreTakenAwayWhileTheirFutureDoesNotTrade() {
        chain.callBid = new Quote(7, 29, 10, false);
        chain.isOpen = false;
        assertThat(strategy.decide(chain.picture())).containsExactly(new Cancel(Chain.CALL_AT_THE_MONEY, Side.BUY, 7));

        chain.isOpen = true;
        assertThat(strategy.decide(chain.picture())).anyMatch(Place.class::isInstance);
    }

    /** A lost quarter of a million closes everything, and stays until the next date, whatever comes back. */
    @Test
    void theLossOfTheDayFlattensUntilTheNext() {
        strategy.decide(chain.picture());
        chain.futureLots = 4;
        chain.equityMicros = -250_001_000_000L;
        assertThat(strategy.decide(chain.picture())).contains(new Take(Chain.MONTH, Side.SELL, 247, 4));

        chain.equityMicros = 0;
        assertThat(strategy.decide(chain.picture())).noneMatch(Place.class::isInstance);
        chain.businessDay++;
        chain.futureLots = 0;
        assertThat(strategy.decide(chain.picture())).anyMatch(Place.class::isInstance);
    }

    /**
     * Ten futures are bought at 2.51 with the middle at 2.50, which costs 73 and a fee of 15; then the middle rises by 0.02 and brings 146. The
     * ledger, at marks, says 60.
     */
    @Test
    void thePartsOfADaysProfitSumToTheLedger() {
        strategy.decide(chain.picture());
        chain.futureLots = 10;
        chain.futurePaidTicks = 2_510;
        chain.feesMicros = 15_000_000;
        strategy.decide(chain.picture());
        chain.futureBidTicks += 2;
        chain.futureAskTicks += 2;
        chain.equityMicros = 60_000_000;
        chain.businessDay++;

        List<Decision> decisions = strategy.decide(chain.picture());

        assertThat(decisions)
                .contains(new DayEnded(new DayProfit(
                        Chain.DAY, 60_000_000, 146_000_000, 0, 0, 0, 0, -73_000_000, -15_000_000, 2_000_000)));
    }

    private static List<Decision> ofCall(List<Decision> decisions) {
        return decisions.stream()
                .filter(decision -> switch (decision) {
                    case Place it -> it.instrumentId() == Chain.CALL_AT_THE_MONEY;
                    case Amend it -> it.instrumentId() == Chain.CALL_AT_THE_MONEY;
                    case Cancel it -> it.instrumentId() == Chain.CALL_AT_THE_MONEY;
                    default -> false;
                })
                .toList();
    }
}
