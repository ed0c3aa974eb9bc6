package org.calx.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.KeyKind;
import org.calx.model.ProtocolVersion;
import org.calx.model.PublicKey;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.internal.Tokens;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A gateway's client behind a link that can hold its commands. Its clock has nothing in common with the log's. */
class BoundedCommandsTest {
    private static final long SECOND_NS = 1_000_000_000;
    private static final int ACCOUNT = SmallVenue.TRADER_ACCOUNT;

    private final AtomicLong logNs = new AtomicLong(1_795_700_000 * SECOND_NS);
    private final InProcessExchange log = new InProcessExchange(logNs::get);
    private final List<byte[]> inTransit = new ArrayList<>();
    private long gatewayNs = -77 * SECOND_NS;
    private final ExchangeClient gateway =
            new SequencedClient(2, 1, null, this::offer, log.feed(0), () -> gatewayNs, 3_600 * SECOND_NS);
    private boolean isRefusing;
    private SmallVenue venue;

    @Test
    void commandsThatWaitInTheNetworkExpireButNotThoseWithoutACaller() {
        open(ProtocolVersion.newest());
        var timely = buy();
        pass(9);
        assertThat(reason(timely)).isEqualTo(RejectReason.NONE);

        var late = List.of(buy(), caller("").massCancel(ACCOUNT, 0), withdraw(caller(""), 5));
        var own = gateway.massCancel(ACCOUNT, 0);
        pass(10);

        assertThat(late).extracting(this::reason).containsOnly(RejectReason.DEADLINE_PASSED);
        assertThat(reason(own)).isEqualTo(RejectReason.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"THIN_VENUE", "KEPT_PROMISES"})
    void aCommandThatWaitsInTheGatewayExpiresAlsoIfLogTimeStandsStill(ProtocolVersion version) {
        open(version);
        isRefusing = true;
        var order = buy();
        gatewayNs += 64 * SECOND_NS;
        isRefusing = false;

        assertThat(outcome(order).accepted()).isFalse();
        assertThat(outcome(buy()).accepted()).isTrue();
    }

    @Test
    void aLeaderWhoseClockIsAheadCostsASecondAttemptWhichNoCancelOvertakes() {
        open(ProtocolVersion.newest());
        logNs.addAndGet(600 * SECOND_NS);
        assertThat(reason(buy())).isEqualTo(RejectReason.NONE);

        logNs.addAndGet(600 * SECOND_NS);
        var order = buy();
        var cancel = caller("").massCancel(ACCOUNT, 0);
        assertThat(reason(order)).isEqualTo(RejectReason.DEADLINE_PASSED);
        assertThat(reason(cancel)).isEqualTo(RejectReason.NONE);
    }

    @Test
    void aRevocationStopsWhatIsOnItsWay() {
        open(ProtocolVersion.newest());
        var sent = List.of(buy(), withdraw(caller(""), 5));
        venue.done(venue.operator.revokeApiKey(ACCOUNT, false, SmallVenue.KEY));

        assertThat(sent).extracting(this::reason).containsOnly(RejectReason.UNKNOWN_API_KEY);
    }

    /** An account has 64 rows, so these keys reuse them. */
    @Test
    void eachOfManyKeysWorksUntilItExpires() {
        open(ProtocolVersion.newest());
        for (int i = 0; i < 400; i++) {
            long expiresMs = logNs.get() / 1_000_000 + 1_000;
            venue.done(venue.operator.createApiKey(
                    ACCOUNT, ApiKey.TRADE, KeyKind.HMAC, PublicKey.NONE, expiresMs, 0, "k" + i, ""));
            ExchangeClient keyed = gateway.within(10 * SECOND_NS, "k" + i, "");
            assertThat(reason(keyed.massCancel(ACCOUNT, 0))).isEqualTo(RejectReason.NONE);
            pass(1);
            assertThat(reason(keyed.massCancel(ACCOUNT, 0))).isEqualTo(RejectReason.UNKNOWN_API_KEY);
        }
        assertThat(reason(buy())).isEqualTo(RejectReason.NONE);
    }

    @Test
    void aRequestIdOutlivesASnapshotAndHoldsAtAnotherGateway() {
        open(ProtocolVersion.newest());
        long first = outcome(withdraw(caller("a"), 5)).reference();
        InProcessExchange restored = new InProcessExchange(logNs::get);
        restored.copy(log::writeTo);
        SequencedClient other = new SequencedClient(3, 1, null, restored, restored.feed(0), logNs::get, SECOND_NS);
        other.venueIsAt(ProtocolVersion.newest().number());

        var repeat = withdraw(other.within(SECOND_NS, SmallVenue.KEY, "a"), 5);
        var changed = withdraw(other.within(SECOND_NS, SmallVenue.KEY, "a"), 6);
        var next = withdraw(other.within(SECOND_NS, SmallVenue.KEY, "b"), 5);
        while (!next.isDone()) {
            other.poll();
        }

        assertThat(repeat.join().reference()).isEqualTo(first);
        assertThat(changed.join().reason()).isEqualTo(RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        assertThat(next.join().reference()).isEqualTo(first + 1);
    }

    @Test
    void aTruncatedCommandIsIgnoredAndSoIsAWholeOneAtAnEarlierVersion() {
        open(ProtocolVersion.newest());
        withdraw(caller("a"), 5);
        byte[] whole = inTransit.getFirst();
        for (int length = 0; length < whole.length; length++) {
            log.offer(new UnsafeBuffer(whole, 0, length), 0, length);
        }
        InProcessExchange early = new InProcessExchange();
        early.offer(new UnsafeBuffer(whole), 0, whole.length);

        assertThat(log.ignored()).isEqualTo(whole.length);
        assertThat(early.ignored()).isOne();
    }

    @Test
    void aTokenIsThePublishedFnvHash() {
        assertThat(Tokens.of("foobar")).isEqualTo(0x85944171f73967e8L);
    }

    @Test
    void afterEightSilentSecondsOnlyPrivateCallsAreRefusedUntilAnEventComes() {
        open(ProtocolVersion.newest());
        Method buy = new Method("private/buy", Method.Access.TRADE, Method.Weight.ORDER, "", null);
        LeaderWatch watch = new LeaderWatch(gateway);
        var heartbeat = gateway.heartbeat();
        for (int second = 0; second <= 8; second++) {
            watch.admit(buy);
            watch.tick(second * SECOND_NS);
        }

        Method rent = new Method(
                "private/grid.rent",
                Method.Access.TRADE,
                Method.Weight.ORDER,
                "",
                new ForwardedMethod(null, null, null));
        assertThatThrownBy(() -> watch.admit(buy)).hasFieldOrPropertyWithValue("code", 11_051);
        assertThatThrownBy(() -> watch.admit(rent)).hasFieldOrPropertyWithValue("code", 20_104);
        watch.admit(new Method("public/ticker", Method.Access.PUBLIC, Method.Weight.QUERY, "", null));
        outcome(heartbeat);
        watch.admit(buy);
    }

    private void open(ProtocolVersion version) {
        venue = new SmallVenue(version, log) {};
        outcome(gateway.heartbeat());
    }

    private ExchangeClient caller(String requestId) {
        return gateway.within(10 * SECOND_NS, SmallVenue.KEY, requestId);
    }

    private CompletableFuture<CommandOutcome> buy() {
        return caller("").submitOrder(OrderRequest.limit(ACCOUNT, 1, Side.BUY, 245, 1));
    }

    private static CompletableFuture<CommandOutcome> withdraw(ExchangeClient client, long dollars) {
        return client.requestWithdrawal(ACCOUNT, Currency.USD, dollars * Currency.MICROS, "bank");
    }

    private void pass(long seconds) {
        logNs.addAndGet(seconds * SECOND_NS);
        gatewayNs += seconds * SECOND_NS;
    }

    private boolean offer(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return !isRefusing && inTransit.add(bytes);
    }

    private RejectReason reason(CompletableFuture<CommandOutcome> command) {
        return outcome(command).reason();
    }

    private CommandOutcome outcome(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            inTransit.forEach(bytes -> log.offer(new UnsafeBuffer(bytes), 0, bytes.length));
            inTransit.clear();
            gateway.poll();
        }
        return command.join();
    }
}
