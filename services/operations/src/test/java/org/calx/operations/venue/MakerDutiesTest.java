package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.model.Currency;
import org.calx.model.FeeTier;
import org.calx.model.HaltSubject;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.MakerDuty;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.Side;
import org.calx.operations.duty.DutyProfiles;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutyDay;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How far market makers keep their duties on the date of 30 December, which trades from 23:00 to 22:00 UTC, and what they earn. The month
 * H100-31DEC26 is instrument 1.
 */
class MakerDutiesTest {
    private static final int MAKER = 1;
    private static final int OTHER = 2;
    private static final int TIER = 2;
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final RunVenue venue = new RunVenue(Instant.parse("2026-12-29T12:00:00Z"), LocalDate.of(2026, 12, 30));
    private final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    private final SequencedClient reader = new SequencedClient(1, 50, venue.exchange, venue.exchange.feed(0));

    @BeforeEach
    void begin() {
        reader.addReader(mirror);
        for (int accountId = MAKER; accountId <= OTHER; accountId++) {
            venue.done(venue.operator.openAccount(accountId, "account " + accountId));
            venue.done(venue.operator.deposit(accountId, Currency.USD, 1_000_000_000_000L));
        }
        venue.done(venue.operator.setFeeTier(new FeeTier(1, TIER, 0, 0)));
        venue.startRunner();
        venue.runUntil("2026-12-29T22:45:00Z");
        done(venue.operator.setRiskArray(1, 1, new long[16]));
    }

    /** An operator's command, after which another runner goes on. */
    private void done(CompletableFuture<CommandOutcome> command) {
        venue.done(command);
        venue.startRunner();
        venue.pass(Duration.ZERO);
    }

    private void owe(MakerDuty duty) {
        done(venue.operator.setMakerDuty(duty));
    }

    private void order(int accountId, int instrumentId, Side side, long ticks, long lots) {
        done(venue.operator.submitOrder(OrderRequest.limit(accountId, instrumentId, side, ticks, lots)));
    }

    private void ask(int accountId) {
        done(venue.operator.requestQuote(accountId, 1, 0, 10, HOUR_NS, true));
    }

    /** What is known as of now. */
    private DutyDay day() {
        done(venue.operator.heartbeat());
        while (reader.poll() > 0) {
            Thread.onSpinWait();
        }
        return mirror.duties().of(MAKER).getFirst();
    }

    private int tier() {
        day();
        return mirror.accounts().get(MAKER).feeTier(1);
    }

    /** 10 lots on both sides, 4 ticks apart, for 19 of 23 hours: more than 80 %. */
    @Test
    void whoQuotesForTheShareOfTheTimeEarnsTheTierAlsoAfterTheRunnerDied() {
        owe(DutyProfiles.chineseFutures(MAKER, 1, 1, 4, TIER));
        venue.runUntil("2026-12-30T02:00:00Z");
        // 3 hours are missed: (0.8 x 3) / (1 - 0.8) = 12 hours of quotes would make up for them.
        assertThat(day().owedNs()).isEqualTo(3 * HOUR_NS);
        assertThat(day().quotedNs()).isZero();
        assertThat(day().leftNs()).isEqualTo(12 * HOUR_NS);
        order(MAKER, 1, Side.BUY, 248, 10);
        order(MAKER, 1, Side.SELL, 253, 10);
        venue.runUntil("2026-12-30T03:00:00Z");
        // Five ticks apart are too many.
        assertThat(day().quotedNs()).isZero();
        order(MAKER, 1, Side.SELL, 252, 9);
        assertThat(day().series().getFirst().isQuoted()).isFalse();
        order(MAKER, 1, Side.SELL, 252, 1);
        assertThat(day().series().getFirst().isQuoted()).isTrue();
        venue.runUntil("2026-12-30T12:00:00Z");
        venue.stopRunner();
        venue.startRunner();
        venue.runUntil("2026-12-30T21:55:00Z");
        assertThat(tier()).isZero();
        venue.runUntil("2026-12-30T22:10:00Z");
        assertThat(day().owedNs()).isEqualTo(23 * HOUR_NS);
        assertThat(day().quotedNs()).isEqualTo(19 * HOUR_NS);
        assertThat(day().isKept()).isTrue();
        assertThat(tier()).isEqualTo(TIER);
        // The next date nobody quotes for long enough.
        done(venue.operator.massCancel(MAKER, 0));
        venue.runUntil("2026-12-31T22:10:00Z");
        assertThat(tier()).isZero();
    }

    /** Within 10 seconds; with a grace of two minutes after a fill, while a halt asks for nothing. */
    @Test
    void requestsAreAnsweredInTimeOrMissed() {
        MakerDuty usual = DutyProfiles.chineseFutures(MAKER, 1, 1, 4, TIER);
        owe(new MakerDuty(
                MAKER, 1, false, 1, 0, 0, 10, 4, 0, 8_000, 8_000, usual.answerNs(), 0, 120_000_000_000L, 0, 0, TIER));
        venue.runUntil("2026-12-29T23:00:00Z");
        ask(OTHER);
        ask(MAKER);
        venue.pass(Duration.ofSeconds(11));
        assertThat(day().requests()).isEqualTo(1);
        assertThat(day().answers()).isZero();
        // Four answered in a row would make 80 %.
        assertThat(day().leftAnswers()).isEqualTo(4);
        ask(OTHER);
        venue.pass(Duration.ofSeconds(9));
        order(MAKER, 1, Side.BUY, 249, 10);
        order(MAKER, 1, Side.SELL, 251, 10);
        assertThat(day().answers()).isEqualTo(1);
        ask(OTHER);
        assertThat(day().answers()).isEqualTo(2);
        long quotedNs = day().quotedNs();
        order(OTHER, 1, Side.BUY, 251, 1);
        venue.pass(Duration.ofMinutes(5));
        assertThat(day().quotedNs() - quotedNs).isEqualTo(120_000_000_000L);
        assertThat(day().requests()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(
            value = HaltSubject.class,
            names = {"MARKET", "PRODUCT", "INSTRUMENT"})
    void nothingIsOwedDuringAHaltOfAnyLevel(HaltSubject subject) {
        owe(DutyProfiles.chineseFutures(MAKER, 1, 1, 4, TIER));
        venue.runUntil("2026-12-30T00:00:00Z");
        ask(OTHER);
        done(venue.operator.setHalt(subject, 1, true, ""));
        venue.pass(Duration.ofHours(2));
        done(venue.operator.setHalt(subject, 1, false, ""));
        venue.runUntil("2026-12-30T03:00:00Z");

        assertThat(day().owedNs()).isEqualTo(2 * HOUR_NS);
        assertThat(day().requests()).isZero();
    }

    /** Calls and puts at two strikes: where 100 series count there are only four, each with 7 lots for 90 % of the time. */
    @Test
    void optionsAreOwedAroundTheMoney() {
        int id = 10;
        for (long strike : new long[] {2_400_000, 2_600_000}) {
            for (OptionType type : OptionType.values()) {
                InstrumentSpec month = mirrorOfMonth();
                done(venue.operator.listInstrument(new InstrumentSpec(
                        id,
                        InstrumentNames.option(month.symbol(), strike, type),
                        1,
                        month.firstFixingDay(),
                        month.lastFixingDay(),
                        month.lastTradingDay(),
                        month.unitsPerLot(),
                        200_000,
                        new OptionTerms(1, type, strike))));
                done(venue.operator.setRiskArray(id, 1, new long[16]));
                id++;
            }
        }
        owe(DutyProfiles.hongKongOptions(MAKER, 1, 1_000, TIER));
        venue.runUntil("2026-12-30T00:00:00Z");
        assertThat(day().series()).hasSize(4);
        for (int option = 10; option < id; option++) {
            order(MAKER, option, Side.BUY, 20, 7);
            order(MAKER, option, Side.SELL, 22, 7);
        }
        // One hour of four series is missed, and 0.9 / 0.1 = 9 hours make up for it.
        assertThat(day().owedNs()).isEqualTo(4 * HOUR_NS);
        assertThat(day().leftNs()).isEqualTo(9 * HOUR_NS);
        venue.runUntil("2026-12-30T09:00:00Z");
        assertThat(day().isKept()).isTrue();
    }

    @Test
    void theRestOfAMonthIsNotAMonthOfItsOwn() {
        InstrumentSpec month = mirrorOfMonth();
        LocalDate from = LocalDate.of(2026, 12, 30);
        String rest = InstrumentNames.restOfMonth(month.symbol(), from);
        int lastDay = month.lastFixingDay();
        done(venue.operator.listInstrument(
                new InstrumentSpec(10, rest, 1, (int) from.toEpochDay(), lastDay, lastDay, 64, 2_500_000)));
        owe(DutyProfiles.chineseFutures(MAKER, 1, 2, 4, TIER));
        venue.runUntil("2026-12-30T00:00:00Z");
        assertThat(day().series())
                .extracting(series -> series.instrument.spec.symbol())
                .contains(month.symbol())
                .doesNotContain(rest);
    }

    private InstrumentSpec mirrorOfMonth() {
        while (reader.poll() > 0) {
            Thread.onSpinWait();
        }
        return mirror.listings().instrument(1).spec;
    }
}
