package org.calx.maker.deribit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.calx.maker.deribit.SimulatedDeribit.ACCESS;
import static org.calx.maker.deribit.SimulatedDeribit.FUTURE;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.maker.Decision;
import org.calx.maker.Picture;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.OrderPolicy;
import org.calx.maker.port.Port;
import org.calx.maker.port.RateLimit;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The maker under Deribit's published rules, in virtual time. The venue lists 32 options unless a test says otherwise. */
class DeribitRulesTest {
    private static final Map<String, String> DEFAULTS = Map.of("products", "SOL");
    private static final int FUTURE_ID = 1;
    private static final int CALL_ID = 2;

    private final SimulatedDeribit venue = new SimulatedDeribit(16);

    private static DeribitVenue.Access with(OrderPolicy policy) {
        return new DeribitVenue.Access(ACCESS.url(), ACCESS.clientId(), ACCESS.secret(), policy);
    }

    private int ordersSent() {
        return venue.calls.getOrDefault("private/buy", 0) + venue.calls.getOrDefault("private/sell", 0);
    }

    @Test
    void defaultSettingsStayBelowTheLowestTierInAMovingMarket() {
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(20);
        for (int second = 0; second < 50; second++) {
            venue.moveTo(150 + second % 5);
            venue.run(1);
        }
        assertThat(venue.rateBreaches).isZero();
        assertThat(venue.attempts).hasSize(1);
        assertThat(venue.orders).hasSize(64);
        assertThat(venue.calls.get("private/edit")).isGreaterThan(150);
        assertThat(venue.log).singleElement().asString().contains("rate limit of 5.0 orders a second");
    }

    @Test
    void aHigherTierIsUsedUnlessALimitIsConfigured() {
        venue.trading = venue.new Bucket(30, 100);
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(1);
        assertThat(venue.orders).hasSize(64);

        SimulatedDeribit other = new SimulatedDeribit(16);
        other.startMaker(with(new OrderPolicy(false, Optional.of(new RateLimit(1, 1)))), DEFAULTS);
        other.run(5);
        assertThat(other.orders).hasSizeBetween(3, 5);
    }

    @Test
    void aBreachCausedByAnotherClientIsLoggedAndSlowsTheMakerDown() {
        venue.trading.drain();
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(10);
        assertThat(venue.rateBreaches).isOne();
        assertThat(venue.orders).hasSizeBetween(1, 25);
        assertThat(venue.log)
                .anyMatch(line -> line.contains("too_many_requests"))
                .anyMatch(line -> line.startsWith("no connection"))
                .contains("reconnected to the venue");
    }

    @Test
    void aHedgeIsNotStarvedByQuotes() {
        Port port = venue.open(ACCESS, "SOL");
        for (int id = CALL_ID; id < CALL_ID + 32; id++) {
            port.quote(id, Side.BUY, 1, 1);
        }
        int quotes = ordersSent();
        port.take(new Decision.Take(FUTURE_ID, Side.BUY, 1_501, 1));
        assertThat(ordersSent()).isEqualTo(quotes + 1).isLessThanOrEqualTo(20);
    }

    @Test
    void aBrokenLimitRemovesAllQuotesWithoutWaitingForTheRateLimit() {
        venue.rest("BTC-PERPETUAL", "stop");
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(20);
        venue.publish("user.portfolio.usdc", venue.summary.put("equity", 700_000));
        venue.run(0.3);
        assertThat(venue.orders).as("after a withdrawal").hasSize(65);

        // A lot that is bought 300,000 above its mark is a loss.
        Map<String, ?> trade =
                Map.of("instrument_name", SimulatedDeribit.FUTURE, "direction", "buy", "price", 300_150, "amount", 1);
        venue.publish("user.changes.any.any.raw", Map.of("trades", List.of(trade)));
        venue.run(0.3);
        assertThat(venue.orders.values()).singleElement().matches(order -> "stop"
                .equals(order.path("label").asString()));
        assertThat(venue.rateBreaches).isZero();
    }

    @Test
    void connectionAttemptsBackOffAndAreLogged() {
        venue.isDown = true;
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(70);
        // After 0.25, 0.5, 1, 2, 4, 8 and three times 16 seconds.
        assertThat(venue.attempts).hasSize(10);
        assertThat(venue.log.getFirst())
                .isEqualTo("no connection to the venue: Connection refused; retrying in 0.25 s");
        venue.isDown = false;
        venue.run(17);
        assertThat(venue.orders).isNotEmpty();
    }

    /** The account is one that the OpenAPI document shows, with more collateral in other coins. */
    @Test
    void equityIsTheFieldOfThatNameWhateverCollateralIsWorth() {
        venue.summary.put("equity", 302.618692).put("margin_balance", 900.5).put("options_value", -0.0086);
        Port port = venue.open(ACCESS, "SOL");
        venue.publish("user.portfolio.usdc", venue.summary.put("margin_balance", 400));
        venue.run(0.1);
        Picture picture = port.take(0);
        assertThat(picture.equityMicros()).isEqualTo(302_618_692);
        assertThat(picture.vitals().fundsMicros()).isEqualTo(400_000_000);
    }

    @Test
    void rejectionsAreLoggedCountedAndRetriedLessOften() {
        venue.trading = venue.new Bucket(1_000, 1_000);
        venue.rejectedMethods = Set.of("private/buy", "private/sell");
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(75);
        // Each of 64 sides after 0, 1, 3, 7, 15, 31, 47 and 63 seconds.
        assertThat(ordersSent()).isEqualTo(64 * 8);
        assertThat(venue.log).hasSizeBetween(2, 9).allMatch(line -> line.contains("not_enough_funds"));
        long logged = venue.log.stream()
                .mapToLong(line ->
                        line.contains("more like") ? Long.parseLong(line.replaceAll(".*\\((\\d+) more.*", "$1")) : 1)
                .sum();
        assertThat(logged).isEqualTo(64 * 8);
    }

    @Test
    void anOrderWhoseEditIsRejectedIsCancelled() {
        Port port = venue.open(ACCESS, "SOL");
        port.quote(CALL_ID, Side.BUY, 100, 5);
        venue.run(0.1);
        assertThat(venue.orders).hasSize(1);
        venue.rejectedMethods = Set.of("private/edit");
        port.quote(CALL_ID, Side.BUY, 90, 5);
        venue.run(0.1);
        assertThat(venue.orders).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startAndShutdownCancelTheOwnersOtherOrdersOnlyIfConfigured(boolean cancelsAll) {
        venue.rest("BTC-PERPETUAL", "stop").put("order_state", "untriggered");
        venue.rest(FUTURE, "");
        venue.rest("ETH_USDC-25DEC26", "maker-ETH");
        venue.rest(FUTURE, "maker-SOL");
        Port port = venue.open(with(new OrderPolicy(cancelsAll, Optional.empty())), "SOL");
        assertThat(venue.orders).hasSize(cancelsAll ? 0 : 3);
        port.quote(CALL_ID, Side.BUY, 100, 5);
        port.cancelAll();
        assertThat(venue.orders.values())
                .extracting(order -> order.path("label").asString())
                .isEqualTo(cancelsAll ? List.of() : List.of("stop", "", "maker-ETH"));
    }

    @Test
    void aStandbyLeavesTheOrdersOfTheActiveMakerAlone() {
        venue.rest(FUTURE, "maker-SOL");
        venue.rest(FUTURE, "maker-SOL");
        venue.port = ACCESS.open(List.of("SOL"), venue);
        venue.run(1);
        assertThat(venue.port.isReady()).isTrue();
        assertThat(venue.orders).hasSize(2);
    }

    @Test
    void aKeyWithoutAccountWriteNeedsCancelOnDisconnectOnTheAccount() {
        venue.mayWriteAccount = false;
        assertThatExceptionOfType(VenueRefusal.class)
                .isThrownBy(() -> venue.open(ACCESS, "SOL"))
                .withMessageContaining("account:read_write");
        venue.accountCancelsOnDisconnect = true;
        assertThat(venue.open(ACCESS, "SOL").isReady()).isTrue();
    }

    @Test
    void theTokenIsRenewedBeforeItExpires() {
        Port port = venue.open(ACCESS, "SOL");
        venue.run(1_000);
        port.quote(CALL_ID, Side.BUY, 100, 5);
        assertThat(venue.orders).hasSize(1);
        assertThat(venue.attempts).hasSize(1);
    }

    @Test
    void aProductWithInverseContractsAloneIsExplained() {
        venue.instruments.forEach(row -> row.put("instrument_type", "reversed"));
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(11);
        assertThat(venue.log)
                .anyMatch(line -> line.startsWith("SOL: 33 inverse"))
                .anyMatch(line -> line.startsWith("nothing to quote"));
    }

    @Test
    void optionsWithoutAFutureAreExplained() {
        venue.instruments.getLast().put("expiration_timestamp", 4_100_000_000_000L);
        venue.open(ACCESS, "SOL");
        assertThat(venue.log).singleElement().asString().contains("1 options", "no future has their expiry");
    }

    @Test
    void beyondTheChannelLimitFuturesComeFirstAndTheRestIsNotQuoted() {
        venue.maxChannels = 14;
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(10);
        // Three channels of the account, the future and ten options.
        assertThat(venue.channels).hasSize(14).contains("user.changes.any.any.raw", "ticker." + FUTURE + ".100ms");
        assertThat(venue.orders).hasSize(20);
        assertThat(venue.log).anyMatch(line -> line.startsWith("22 instruments"));

        venue.instruments.subList(1, 25).clear();
        venue.run(55);
        assertThat(venue.channels).hasSize(12).contains("ticker." + FUTURE + "-15-put.100ms");
    }

    @Test
    void aChannelThatWasNotConfirmedIsRequestedAgain() {
        venue.isSubscribable = channel -> !channel.contains("-0-call");
        Port port = venue.open(ACCESS, "SOL");
        assertThat(port.instrument(CALL_ID).isOpen()).isFalse();
        venue.isSubscribable = _ -> true;
        venue.run(61);
        assertThat(port.instrument(CALL_ID).isOpen()).isTrue();
    }

    @Test
    void withoutItsOwnTradesChannelTheMakerDoesNotStart() {
        venue.isSubscribable = channel -> !channel.startsWith("user.changes");
        assertThatExceptionOfType(VenueRefusal.class)
                .isThrownBy(() -> venue.open(ACCESS, "SOL"))
                .withMessageContaining("user.changes");
    }

    @Test
    void thousandsOfTickersAreSubscribedWithinTheRateLimit() {
        SimulatedDeribit large = new SimulatedDeribit(2_500);
        assertThat(large.open(ACCESS, "SOL").isReady()).isTrue();
        assertThat(large.channels).hasSize(5_004);
        assertThat(large.rateBreaches).isZero();
    }

    @Test
    void aHaltedOptionGetsNoNewQuotes() {
        venue.startMaker(ACCESS, DEFAULTS);
        venue.run(20);
        venue.tick(venue.instruments.get(1), "halted");
        venue.port.cancelAll();
        venue.run(20);
        assertThat(venue.orders).hasSize(62);
    }

    @Test
    void allPagesOfMissedTradesAreRead() {
        Port port = venue.open(ACCESS, "SOL");
        venue.disconnect();
        for (int i = 0; i < 2_500; i++) {
            venue.trade(venue.nowMs() + i);
        }
        venue.run(1);
        assertThat(port.instrument(FUTURE_ID).holding().paidTicks()).isEqualTo(2_500 * 1_500);
    }

    @Test
    void aFuturesMakerFollowsNewListings() {
        venue.instruments.clear();
        venue.startMaker(ACCESS, Map.of("products", "SOL", "futures.on", "true"));
        venue.run(1);
        venue.list(FUTURE, "future");
        venue.run(61);
        assertThat(venue.orders.values())
                .extracting(order -> order.path("price").asDouble())
                .containsExactly(149.8, 150.2);
    }
}
