package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.operations.day.Liquidator;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/**
 * A holder of 100 lots has 25,000 and must hold 219 a lot. When the mark falls by 0.10 he has 17,700 left, which covers 80 lots. The other 20
 * are bought from him at 2.39: 17,554 still cover the 17,520 that 80 lots need.
 */
class LiquidatorTest {
    private static final LocalDate DATE = LocalDate.of(2026, 12, 22);
    private static final int HOLDER = 1;
    private static final int OTHER = 2;
    private static final long GRACE_NS = Duration.ofMinutes(10).toNanos();
    private static final long SECOND_NS = 1_000_000_000L;

    private final RunVenue venue = new RunVenue(Instant.parse("2026-12-22T15:00:00Z"), DATE);

    @Test
    void anAccountIsReducedOnceItsTimeIsOverAndNoFurtherThanItsEquityNeeds() {
        trade();
        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        venue.exchange.feed(0).poll(mirror, Integer.MAX_VALUE);
        venue.operator.addReader(mirror);
        List<Integer> liquidated = new ArrayList<>();
        Liquidator liquidator =
                new Liquidator(venue.operator, mirror, GRACE_NS, account -> liquidated.add(account.accountId));

        assertThat(liquidator.doWork(0)).isZero();
        assertThat(liquidator.doWork(GRACE_NS - 1)).isZero();
        List<Long> held = new ArrayList<>();
        for (long now = GRACE_NS; now < GRACE_NS + 60 * SECOND_NS; now += SECOND_NS) {
            if (liquidator.doWork(now) > 0) {
                venue.steps();
                held.add(mirror.accounts()
                        .get(HOLDER)
                        .position(mirror.listings().instrument(1))
                        .lots());
            }
        }
        assertThat(held).containsExactly(80L);
        assertThat(liquidated).containsExactly(HOLDER);
    }

    /** Who is called has until the deadline, however short the time is that others have, and then no more. */
    @Test
    void anAccountThatIsCalledHasUntilTheDeadline() {
        trade();
        venue.done(venue.operator.setMarginCallTime(SECOND_NS));
        venue.done(venue.operator.callMargin(HOLDER));
        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        venue.exchange.feed(0).poll(mirror, Integer.MAX_VALUE);
        venue.operator.addReader(mirror);
        Liquidator liquidator = new Liquidator(venue.operator, mirror, 0, account -> {});
        assertThat(liquidator.doWork(0)).isZero();
        assertThat(mirror.accounts()
                        .get(HOLDER)
                        .call(Currency.USD)
                        .orElseThrow()
                        .amountMicros())
                .isEqualTo(4_200_000_000L);

        venue.pass(Duration.ofSeconds(2));
        venue.steps();
        assertThat(mirror.accounts()
                        .get(HOLDER)
                        .call(Currency.USD)
                        .orElseThrow()
                        .missed())
                .isTrue();
        assertThat(liquidator.doWork(SECOND_NS)).isOne();
    }

    @Test
    void aCallGetsBackTheTimeInWhichNoGatewayServed() {
        trade();
        venue.done(venue.operator.registerSender(50, SenderRole.GATEWAY, 0));
        ExchangeClient gateway = venue.exchange.client(50, 1);
        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        EventFeed feed = venue.exchange.feed(0);
        LongPredicate isMissedAfterServing = seconds -> {
            gateway.reportPresence(seconds * SECOND_NS);
            gateway.poll();
            venue.exchange.poll();
            feed.poll(mirror, Integer.MAX_VALUE);
            return mirror.accounts()
                    .get(HOLDER)
                    .call(Currency.USD)
                    .orElseThrow()
                    .missed();
        };
        venue.done(venue.operator.setMarginCallTime(600 * SECOND_NS));
        venue.done(venue.operator.callMargin(HOLDER));
        assertThat(isMissedAfterServing.test(0)).isFalse();

        venue.pass(Duration.ofHours(1));
        assertThat(isMissedAfterServing.test(0)).isFalse();
        venue.pass(Duration.ofSeconds(599));
        assertThat(isMissedAfterServing.test(599)).isFalse();
        venue.pass(Duration.ofSeconds(2));
        assertThat(isMissedAfterServing.test(2)).isTrue();
    }

    @Test
    void theGraceWaitsWhileNoGatewayServes() {
        trade();
        venue.done(venue.operator.registerSender(50, SenderRole.GATEWAY, 0));
        ExchangeClient gateway = venue.exchange.client(50, 1);
        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        venue.exchange.feed(0).poll(mirror, Integer.MAX_VALUE);
        venue.operator.addReader(mirror);
        Liquidator liquidator = new Liquidator(venue.operator, mirror, GRACE_NS, _ -> {});

        long nowS = 0;
        for (; nowS < 3_600 && liquidator.doWork(nowS * SECOND_NS) == 0; nowS += 15) {
            if (nowS == 0 || nowS >= 1_800) {
                gateway.reportPresence(0);
                gateway.poll();
            }
            venue.steps();
            venue.pass(Duration.ofSeconds(15));
        }

        // Half an hour and ten minutes, less what it takes to notice an outage.
        assertThat(nowS).isBetween(2_300L, 2_400L);
    }

    @Test
    void aMissedCallWithoutABidIsAProblemUntilABidComes() {
        tradeWithoutBid();
        venue.done(venue.operator.setMarginCallTime(SECOND_NS));
        venue.done(venue.operator.callMargin(HOLDER));
        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        venue.exchange.feed(0).poll(mirror, Integer.MAX_VALUE);
        venue.operator.addReader(mirror);
        Liquidator liquidator = new Liquidator(venue.operator, mirror, GRACE_NS, _ -> {});
        step(liquidator, 0);
        assertThat(liquidator.problems()).as("before the deadline").isEmpty();

        venue.pass(Duration.ofSeconds(2));
        venue.steps();
        step(liquidator, 20 * SECOND_NS);
        assertThat(liquidator.problems().getFirst().text())
                .contains("account 1 has missed its margin call in USD", "default auction --account 1");

        bid();
        step(liquidator, 40 * SECOND_NS);
        assertThat(liquidator.problems()).isEmpty();
    }

    private void step(Liquidator liquidator, long nowNs) {
        liquidator.doWork(nowNs);
        venue.steps();
        liquidator.doWork(nowNs + SECOND_NS);
    }

    private void trade() {
        tradeWithoutBid();
        bid();
    }

    private void bid() {
        venue.done(venue.operator.submitOrder(OrderRequest.limit(OTHER, 1, Side.BUY, 239, 100)));
    }

    private void tradeWithoutBid() {
        int day = (int) DATE.toEpochDay();
        venue.done(venue.operator.listInstrument(
                new InstrumentSpec(1, "H100-31DEC26", RunVenue.PRODUCT, day, day + 9, day + 9, 730, 2_500_000)));
        venue.done(venue.operator.setRiskArray(1, 1, ScenarioArray.ofFuture(300_000L * 730)));
        venue.done(venue.operator.setMark(1, 2_500_000));
        for (int account : new int[] {HOLDER, OTHER}) {
            venue.done(venue.operator.openAccount(account, "account " + account));
            venue.done(venue.operator.deposit(account, Currency.USD, account == HOLDER ? 25_000_000_000L : 1L << 40));
        }
        venue.done(venue.operator.setMarketPhase(RunVenue.MARKET, day, MarketPhase.OPEN));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(OTHER, 1, Side.SELL, 250, 100)));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(HOLDER, 1, Side.BUY, 250, 100)));
        venue.done(venue.operator.setMark(1, 2_400_000));
    }
}
