package org.calx.maker.vnpy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Random;
import java.util.function.Supplier;
import org.calx.connect.internal.vnpy.Sidecar;
import org.calx.maker.Decision;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Link;
import org.calx.maker.port.Port;
import org.calx.maker.port.Protocol;
import org.calx.maker.port.Tap;
import org.calx.model.Side;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contracts as Dalian lists them: no marks, and options with half the future's tick that expire a month before it. */
class VnpyRulesTest implements Tap, Link {
    private static final long DAY_MS = 86_400_000;
    private static final long TODAY = 20_800;
    private static final int CALL = 1;
    private static final int FUTURE = 2;

    private final Queue<Told> lines = new ArrayDeque<>();
    private final List<String> sent = new ArrayList<>();
    private final Duration wait = Duration.ofSeconds(10);
    private final Port port = new VnpyAccess(
                    new Sidecar(
                            "python",
                            "a.B",
                            Path.of("s.json"),
                            "",
                            wait,
                            wait,
                            Sidecar.DEFAULT_RATE,
                            OptionalInt.empty(),
                            Map.of()),
                    Path.of("f"))
            .open(List.of("m"), this);
    private long nowNs;
    private int starts;

    private void hear(String line, Object... values) {
        lines.add(Told.heard(line.formatted(values).replace('\'', '"')));
        port.poll(nowNs);
    }

    private void start() {
        String contract =
                "{'type':'contract','symbol':'%s','product':'m','tick':%d,'size':10,'expiry':%d,'underlying':'%s','strike':%d,'call':true}";
        hear(contract, "m2705-C-3000", 500_000, (TODAY + 73) * DAY_MS, "m2705", 3_000_000_000L);
        hear(contract, "m2705", 1_000_000, (TODAY + 103) * DAY_MS, "", 0);
        tick("m2705", 2_999, 3_001);
        tick("m2705-C-3000", 98, 102);
        hear("{'type':'ready'}");
    }

    private void tick(String symbol, long bid, long ask) {
        hear(
                "{'type':'tick','symbol':'%s','time':%d,'bids':[[%d000000,5]],'asks':[[%d000000,5]],'last':0,'close':0,'mark':0,'volume':0,'open':true}",
                symbol, TODAY * DAY_MS, bid, ask);
    }

    private void report(long ref, String state) {
        hear("{'type':'order','ref':%d,'state':'%s','filled':0,'reason':''}", ref, state);
    }

    private Option call() {
        return port.take(0).months().getFirst().options().getFirst();
    }

    @Test
    void anOptionEndsBeforeItsFutureAndAHedgeKeepsToTheCoarserTick() {
        start();
        Month month = port.take(0).months().getFirst();
        assertThat(List.of(month.tickMicros(), month.bidTicks(), call().markMicros()))
                .containsExactly(500_000L, 5_998L, 100_000_000L);
        assertThat(call().exercise().years()).isEqualTo(0.2);

        port.take(new Decision.Take(FUTURE, Side.BUY, 6_003, 1));
        assertThat(sent).singleElement().asString().contains("\"price\":3001000000,");
    }

    /** At the money a call's delta is a little over a half. */
    @Test
    void anOwnQuoteDoesNotMoveTheMarkButTheFutureDoes() {
        start();
        assertThat(call().markMicros()).isEqualTo(100_000_000);
        port.quote(CALL, Side.BUY, 202, 5);
        report(1, "working");
        tick("m2705-C-3000", 101, 102);
        assertThat(call().markMicros()).isEqualTo(100_000_000);
        tick("m2705", 3_009, 3_011);
        assertThat(call().markMicros()).isBetween(105_000_000L, 105_500_000L);
    }

    @Test
    void aChangedQuoteWaitsForTheEndOfTheOldOne() {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        report(1, "working");
        port.quote(CALL, Side.BUY, 191, 5);
        port.quote(CALL, Side.BUY, 191, 5);
        assertThat(sent).hasSize(2).last().asString().contains("cancel");
        report(1, "done");
        port.quote(CALL, Side.BUY, 191, 5);
        assertThat(sent).hasSize(3);
    }

    private void budget(String symbol, long left, long gapMs) {
        hear("{'type':'cancels','symbol':'%s','left':%d,'gap':%d}", symbol, left, gapMs);
    }

    @Test
    void theLastQuoteStaysUntilItOffersTooMuch() {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        report(1, "working");
        budget("m2705-C-3000", 0, 60_000);
        port.quote(CALL, Side.BUY, 191, 6);
        assertThat(sent).hasSize(1);
        port.quote(CALL, Side.BUY, 189, 5);
        report(1, "done");
        port.quote(CALL, Side.BUY, 189, 5);
        assertThat(sent).hasSize(2).last().asString().contains("cancel");
        budget("m2705-C-3000", 432, 54_000);
        port.quote(CALL, Side.BUY, 189, 5);
        assertThat(sent).hasSize(3);
    }

    @Test
    void aFutureThatIsDownToItsReserveStillHedgesButItsOptionsAreNotQuoted() {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        report(1, "working");
        budget("m2705", 0, 60_000);
        report(1, "done");
        port.quote(CALL, Side.BUY, 190, 5);
        assertThat(sent).hasSize(2).last().asString().contains("cancel");
        port.take(new Decision.Take(FUTURE, Side.BUY, 6_002, 1));
        assertThat(sent).hasSize(3);
    }

    /** The wanted prices move by a tick each second, which without pacing would spend the budget in minutes. */
    @Test
    void theBudgetLastsAWholeDayOfRandomPrices() {
        Random random = Seeds.random();
        start();
        tick("m2705-C-3000", 1, 9_000);
        int daySeconds = 23_400;
        long midTicks = 5_000;
        long orders = 0;
        long quotedSeconds = 0;
        long distanceTicks = 0;
        for (int second = 0; second < daySeconds; second++) {
            nowNs += Duration.ofSeconds(1).toNanos();
            budget("m2705-C-3000", 432 - orders, (daySeconds - second) * 1_000L / Math.max(1, 432 - orders));
            midTicks += random.nextBoolean() ? 1 : -1;
            for (Side side : Side.values()) {
                long away = side == Side.BUY ? -1 : 1;
                long ref = port.quoted(CALL, side).orderId();
                port.quote(CALL, side, midTicks + 2 * away, 5);
                if (!sent.isEmpty()) {
                    sent.clear();
                    orders += ref == 0 ? 1 : 0;
                    report(ref == 0 ? orders : ref, ref == 0 ? "working" : "done");
                }
                if (port.quoted(CALL, side).lots() > 0) {
                    long ticks = (port.quoted(CALL, side).priceTicks() - midTicks) * away;
                    assertThat(ticks).isGreaterThanOrEqualTo(2);
                    distanceTicks += ticks;
                    quotedSeconds++;
                }
            }
        }
        System.out.println(orders + " orders, quoted " + 50 * quotedSeconds / daySeconds + " %, "
                + distanceTicks / quotedSeconds + " ticks from the middle");
        assertThat(orders).isLessThanOrEqualTo(432);
        assertThat(quotedSeconds).isGreaterThan(2 * daySeconds * 8 / 10);
    }

    @Test
    void aSilentSidecarIsReplacedAndNoOrderIsRepeated() {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        nowNs += Duration.ofSeconds(21).toNanos();
        port.poll(nowNs);
        assertThat(port.isReady()).isFalse();
        nowNs += Duration.ofSeconds(1).toNanos();
        start();
        assertThat(List.of(starts, sent.size())).containsExactly(2, 1);
        assertThat(call().bid().isBusy()).isFalse();
    }

    @Test
    void lostMarketDataWithdrawsTheQuotesUntilTheNextTick() {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        report(1, "working");
        hear("{'type':'stale'}");
        assertThat(sent).hasSize(2).last().asString().contains("cancel");
        assertThat(port.instrument(FUTURE).isOpen()).isFalse();
        tick("m2705", 2_999, 3_001);
        assertThat(port.instrument(FUTURE).isOpen()).isTrue();
    }

    @Test
    void aPositionThatHasExpiredBetweenTwoSidecarsLeavesTheEquity() {
        String funds = "{'type':'funds','balance':1000000,'available':0}";
        start();
        hear("{'type':'position','symbol':'m2705-C-3000','lots':2}");
        hear(funds);
        assertThat(port.take(0).equityMicros()).isEqualTo(2_001_000_000);
        hear("{'type':'end','text':'the venue has been silent'}");
        hear(funds);
        assertThat(port.take(0).equityMicros()).isEqualTo(1_000_000);
    }

    /** A bid of 95 for 5 lots of 10 units fills, and the mark falls to 80. Lots beyond the bid's are a transfer. */
    @ParameterizedTest
    @CsvSource({"2, -300", "5, -750", "9, -750", "-3, 0"})
    void aQuoteThatFillsInAnOutageCountsAtItsPrice(long lots, long profit) {
        start();
        port.quote(CALL, Side.BUY, 190, 5);
        report(1, "working");
        port.take(0);
        hear("{'type':'end','text':'the venue has been silent'}");
        tick("m2705", 2_999, 3_001);
        tick("m2705-C-3000", 78, 82);
        port.take(0);
        hear("{'type':'position','symbol':'m2705-C-3000','lots':%d}", lots);

        Picture picture = port.take(0);
        assertThat(picture.equityMicros() - picture.depositedMicros()).isEqualTo(profit * 1_000_000);
    }

    @Test
    void aFirstStartThatFailsNamesItsCause() {
        hear("python: No module named calx_sidecar");
        lines.add(Told.lost("the sidecar exited with code 1"));
        assertThatThrownBy(() -> port.poll(nowNs))
                .isInstanceOf(VenueRefusal.class)
                .hasMessageContaining("No module named calx_sidecar");
    }

    @Override
    public Link connect(Protocol protocol, Supplier<Link> real) {
        starts++;
        return this;
    }

    @Override
    public Told poll() {
        return lines.poll();
    }

    @Override
    public void send(String message) {
        sent.add(message);
    }

    @Override
    public void close() {
        lines.clear();
    }
}
