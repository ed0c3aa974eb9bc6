package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.calx.acceptance.maker.PortCounter.Speech;
import org.calx.maker.DecisionLog;
import org.calx.maker.Maker;
import org.calx.maker.MakerSettings;
import org.calx.maker.Pace;
import org.calx.maker.Parameters;
import org.calx.maker.Picture.Option;
import org.calx.maker.port.DutyPort;
import org.calx.maker.port.Tap;
import org.calx.model.MakerDuty;
import org.calx.model.OperatorCommand;
import org.calx.model.ProductParameters;
import org.calx.model.Side;
import org.calx.testkit.gateway.GatewayVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutyCount;
import org.calx.view.duty.DutyDay;
import org.calx.view.duty.SeriesCount;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.FieldNotFound;
import quickfix.Message;

/**
 * A maker at a venue elsewhere whose own quotes are 12 ticks apart, who looks once an hour, and whose file says that it owes quotes 4 ticks apart. Its
 * clock stands unless the test moves it.
 */
class StatedDutyTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final MakerSettings SETTINGS = Parameters.read(Map.of("products", "H100", "least-half-ticks", "12"));

    @TempDir
    Path folder;

    private PortCounter counter;
    private DutyPort port;
    private Maker maker;
    private long nowNs = SECOND_NS;
    private int call;

    private static MakerDuty duty(int timeShareBps) {
        return new MakerDuty(
                GatewayVenue.TRADER_ACCOUNT,
                1,
                true,
                1,
                1,
                0,
                1,
                4,
                0,
                timeShareBps,
                8_000,
                5 * SECOND_NS,
                0,
                0,
                0,
                0,
                0);
    }

    private void begin(Speech speech, Map<String, MakerDuty> duties) throws IOException {
        counter = new PortCounter(speech, folder);
        begin(duties);
    }

    private void begin(Map<String, MakerDuty> duties) throws IOException {
        port = new DutyPort(counter.door.open(PortCounter.PRODUCTS, Tap.NONE), duties);
        maker = new Maker(SETTINGS, List.of(), port, new Pace(HOUR_NS, HOUR_NS), DecisionLog.NONE, _ -> {});
        until(() -> port.isReady() && maker.isAtWork());
        Option option = port.take(0).months().getFirst().options().getFirst();
        call = option.instrumentId();
        look();
    }

    @AfterEach
    void end() {
        port.close();
        counter.close();
    }

    private void until(BooleanSupplier condition) {
        PortCounter.until(() -> port.poll(nowNs) + maker.doWork(nowNs), condition);
    }

    /** Looks once a second, when the venue has been heard in it. */
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nowNs += SECOND_NS;
            until(() -> port.heardNs() == nowNs);
            look();
        }
    }

    /** A change of parameters makes it look; then it waits for the answers. */
    private void look() {
        maker.change(SETTINGS);
        maker.doWork(nowNs);
        until(() -> port.take(0).months().getFirst().options().stream()
                .noneMatch(each -> each.bid().isBusy() || each.ask().isBusy()));
    }

    private long spreadTicks() {
        return port.quoted(call, Side.SELL).priceTicks()
                - port.quoted(call, Side.BUY).priceTicks();
    }

    private DutyCount<?> day() {
        return port.days().get("H100");
    }

    /** Each second is counted by what the venue has in its book during it. */
    @Test
    void quotesAreNarrowForTheShareOfTheTimeAndSeldomChange() throws IOException {
        begin(Speech.FIX44, Map.of("H100", duty(5_000)));
        List<Boolean> seconds = new ArrayList<>();
        for (int second = 0; second < 100; second++) {
            List<Long> prices = counter.exchange.resting().stream()
                    .limit(2) // The call's.
                    .map(order -> Long.valueOf(order.split(" ")[3]))
                    .toList();
            seconds.add(Math.abs(prices.get(0) - prices.get(1)) <= 4);
            pass(1);
        }
        long narrow = seconds.stream().filter(each -> each).count();

        assertThat(narrow).isBetween(50L, 60L);
        assertThat(IntStream.range(1, 100)
                        .filter(i -> !seconds.get(i).equals(seconds.get(i - 1)))
                        .count())
                .isBetween(2L, 10L);
        SeriesCount counted = day().series().getFirst();
        assertThat(List.of(counted.owedNs(), counted.quotedNs())).containsExactly(100 * SECOND_NS, narrow * SECOND_NS);
        assertThat(day().isKept()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"FIX44", "FIX50SP2"})
    void aQuoteRequestIsAnsweredWithTheOrdersThatAreOwed(Speech speech) throws IOException, FieldNotFound {
        begin(speech, Map.of("H100", duty(0)));
        pass(2);
        assertThat(spreadTicks()).isGreaterThan(4);

        // This one has ended before it arrives.
        counter.exchange.ask(call - 1, Duration.ofSeconds(-5));
        CompletableFuture<Message> answer = counter.exchange.ask(call - 1, LONG);
        until(answer::isDone);

        Message quote = answer.join();
        long bid = quote.getDecimal(132).movePointRight(2).longValueExact();
        long offer = quote.getDecimal(133).movePointRight(2).longValueExact();
        assertThat(offer - bid).isBetween(1L, 4L);
        assertThat(counter.exchange.resting())
                .contains(
                        "BUY " + quote.getString(134) + " at " + bid, "SELL " + quote.getString(135) + " at " + offer);
        pass(1);
        assertThat(List.of(day().requests(), day().answers())).containsExactly(1, 1);
        assertThat(spreadTicks()).as("while the request stands").isLessThanOrEqualTo(4);
        pass(60);
        assertThat(spreadTicks()).isGreaterThan(4);
    }

    @Test
    void withoutADutyTheAnswerIsWhatRests() throws IOException, FieldNotFound {
        begin(Speech.FIX44, Map.of());
        CompletableFuture<Message> answer = counter.exchange.ask(call - 1, LONG);
        until(answer::isDone);

        assertThat(spreadTicks()).isGreaterThanOrEqualTo(12);
        assertThat(answer.join().getDecimal(133).subtract(answer.join().getDecimal(132)))
                .isEqualByComparingTo(BigDecimal.valueOf(spreadTicks(), 2));
    }

    @Test
    void aRequestWhoseAnswerDoesNotArriveInTimeIsMissed() throws IOException {
        begin(Speech.FIX44, Map.of("H100", duty(0)));
        pass(2);
        counter.wire.holdClients();
        counter.ask(call, LONG);
        until(() -> port.isBusy(call, Side.BUY) || port.isBusy(call, Side.SELL));
        nowNs += 6 * SECOND_NS;
        port.poll(nowNs);
        port.take(0);

        assertThat(List.of(day().requests(), day().answers())).containsExactly(1, 0);
        assertThat(day().isKept()).isFalse();
    }

    /** The exchange behind the gateway has the same duty, and its count is the judge. */
    @Test
    void aRequestOverJsonRpcIsAnsweredInTheBook() throws IOException {
        begin(Speech.JSON_RPC, Map.of("H100", duty(0)));
        GatewayVenue venue = counter.gateway;
        venue.done(venue.operator.setMakerDuty(new MakerDuty(
                GatewayVenue.TRADER_ACCOUNT, 1, true, 1, 1, 0, 1, 4, 0, 0, 8_000, HOUR_NS, 0, 0, 0, 0, 0)));
        pass(2);
        assertThat(judged(venue).series()).noneMatch(SeriesCount::isQuoted);

        counter.ask(call, LONG);
        until(() -> spreadTicks() <= 4);

        DutyDay judged = judged(venue);
        assertThat(List.of(judged.requests(), judged.answers())).containsExactly(1, 1);
        assertThat(judged.series()).extracting(SeriesCount::isQuoted).containsExactly(true, false);
    }

    @Test
    void theSpreadOfADutyCountsBaseTicks() throws IOException {
        long baseTicks = 10;
        counter = new PortCounter(Speech.JSON_RPC, folder);
        long settlementTicks = baseTicks * ProductParameters.SETTLEMENT_SPREAD_BASE_TICKS;
        counter.gateway.done(counter.gateway.operator.order(new OperatorCommand.SetProductParameters(
                new ProductParameters(1, 0, 0, 0, 500, 10, 500, 1_000, 0, settlementTicks, 10, HOUR_NS))));
        counter.gateway.awaitGateway();
        begin(Map.of("H100", duty(MakerDuty.WHOLE_BPS)));
        pass(2);

        assertThat(spreadTicks()).isGreaterThan(4).isLessThanOrEqualTo(4 * baseTicks);
        assertThat(day().series().getFirst().isQuoted()).isTrue();
    }

    private static DutyDay judged(GatewayVenue venue) {
        VenueMirror mirror = new VenueMirror(Detail.ORDERS);
        venue.tell(mirror);
        return mirror.duties().of(GatewayVenue.TRADER_ACCOUNT).getFirst();
    }
}
