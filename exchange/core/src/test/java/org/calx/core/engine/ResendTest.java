package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.calx.core.snapshot.MemorySnapshot;
import org.calx.core.trading.OrderEntry;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An account's last 16 client order ids are always remembered here, and the others for 15 minutes. */
class ResendTest {
    private static final int LAST_IDS = 16;
    private static final int CAPACITY = 2_097_152;
    private static final long TRADED = 1;
    private static final long PARTLY_FILLED = 2;
    private static final long RESTING = 3;

    private final CountingEvents events = new CountingEvents();
    private final TestVenue venue = new TestVenue(TestVenue.LIMITS, 3, 1, events);
    private long lastId = RESTING;

    @BeforeEach
    void activate() {
        venue.goToNewestVersion();
    }

    @Test
    void aRepeatGetsTheFirstOrderForFifteenMinutesAndAcrossARestart() {
        send(2, Side.SELL, 250, 5, 0);
        long first = send(1, Side.BUY, 250, 1, TRADED);
        flood(1, 3_000);
        restart();
        venue.pass(Duration.ofSeconds(899));

        assertThat(send(1, Side.BUY, 250, 1, TRADED)).isPositive().isEqualTo(first);
        send(1, Side.BUY, 250, 2, TRADED);
        assertThat(events.reason).isEqualTo(RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        assertThat(events.trades).isEqualTo(1);

        venue.pass(Duration.ofSeconds(1));
        assertThat(send(1, Side.BUY, 250, 1, TRADED)).isGreaterThan(first);
    }

    @Test
    void unfilledOrdersAreNeverThrottledAndDisplaceNoOrderThatCanHaveTraded() {
        flood(1, CAPACITY / 2 + 2 * LAST_IDS);
        assertThat(events.reason).isEqualTo(RejectReason.NONE);
        send(2, Side.SELL, 250, 2, 0);
        long traded = send(1, Side.BUY, 250, 1, TRADED);
        long partlyFilled = send(1, Side.BUY, 250, 2, PARTLY_FILLED);
        venue.exchange.cancelOrder(venue.next(), 1, partlyFilled);
        long resting = send(1, Side.BUY, 245, 1, RESTING);
        flood(1, 2 * LAST_IDS);

        assertThat(send(1, Side.BUY, 250, 1, TRADED)).isPositive().isEqualTo(traded);
        assertThat(send(1, Side.BUY, 250, 2, PARTLY_FILLED)).isPositive().isEqualTo(partlyFilled);
        assertThat(send(1, Side.BUY, 245, 1, RESTING)).isPositive().isEqualTo(resting);
    }

    @Test
    void anAccountWithHalfOfAllPlacesWaitsAndOthersGoOn() {
        long first = send(1, Side.SELL, 250, 1, TRADED);
        int accepted = 1;
        while (accepted < CAPACITY && send(1, accepted % 2 == 0 ? Side.SELL : Side.BUY, 250, 1, scatteredId()) != 0) {
            accepted++;
        }
        assertThat(events.reason).isEqualTo(RejectReason.ORDER_RATE);
        assertThat(accepted).isEqualTo(CAPACITY / 2 + LAST_IDS);
        assertThat(send(1, Side.SELL, 250, 1, TRADED)).isEqualTo(first);
        assertThat(send(1, Side.BUY, 245, 1, 0)).as("an order without an id").isPositive();
        for (int id = 1; id <= 2 * LAST_IDS; id++) {
            assertThat(send(2, Side.BUY, 245, 1, id)).isGreaterThan(first);
        }

        assertThatItClosesWithItsReserve();
        venue.pass(Duration.ofMinutes(15));
        assertThat(send(1, Side.BUY, 245, 1, scatteredId())).isPositive();
    }

    private void assertThatItClosesWithItsReserve() {
        send(3, Side.SELL, 250, 70, 0);
        send(1, Side.BUY, 250, 70, 0);
        send(3, Side.BUY, 250, 70, 0);
        assertThat(send(1, Side.SELL, 250, 71, scatteredId()))
                .as("more than the position")
                .isZero();

        long firstId = scatteredId();
        long first = send(1, Side.SELL, 250, 1, firstId);
        for (int i = 1; i < 64; i++) {
            assertThat(send(1, Side.SELL, 250, 1, scatteredId())).isPositive();
        }
        restart();
        assertThat(send(1, Side.SELL, 250, 1, firstId)).isPositive().isEqualTo(first);
        send(1, Side.SELL, 250, 1, scatteredId());
        assertThat(events.reason).isEqualTo(RejectReason.ORDER_RATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%d", "%09d", "%016x"})
    void aBusyVenueFindsEachCountedIdAndNoOtherUntilItExpires(String format) {
        flood(2, CAPACITY / 16 + LAST_IDS);
        long[] orderIds = new long[4_000];
        for (int i = 0; i < orderIds.length; i += 2) {
            orderIds[i] = sendText(format, i, 1);
        }
        restart();
        venue.pass(Duration.ofSeconds(899));

        for (int i = 0; i < orderIds.length; i += 2) {
            assertThat(sendText(format, i, 1)).isPositive().isEqualTo(orderIds[i]);
            sendText(format, i, 2);
            assertThat(events.reason).isEqualTo(RejectReason.DUPLICATE_CLIENT_ORDER_ID);
            assertThat(sendText(format, i + 1, 1)).isGreaterThan(orderIds[orderIds.length - 2]);
        }
        venue.pass(Duration.ofSeconds(1));
        assertThat(sendText(format, 3_002, 1)).isGreaterThan(orderIds[3_002]);
    }

    private long sendText(String format, int number, long lots) {
        OrderEntry order = venue.limit(1, 1, number % 4 < 2 ? Side.SELL : Side.BUY, 250, lots);
        order.clientOrderIdHigh = ShortText.high(format.formatted(number));
        order.clientOrderIdLow = ShortText.low(format.formatted(number));
        venue.exchange.submitOrder(venue.next(), order);
        return events.reference;
    }

    /** Returns a new id that differs from the others before its last byte, and so takes a whole place. */
    private long scatteredId() {
        lastId += 256;
        return lastId;
    }

    private void restart() {
        MemorySnapshot snapshot = new MemorySnapshot();
        venue.exchange.writeTo(snapshot);
        venue.exchange = new Exchange(events);
        venue.exchange.readFrom(snapshot);
    }

    private void flood(int accountId, int orders) {
        for (int i = 0; i < orders; i++) {
            OrderEntry order = venue.limit(accountId, 1, Side.BUY, 240, 1);
            order.timeInForce = TimeInForce.IMMEDIATE_OR_CANCEL;
            order.clientOrderIdLow = scatteredId();
            venue.exchange.submitOrder(venue.next(), order);
        }
    }

    /** Returns the order's id, or 0 if it was rejected. */
    private long send(int accountId, Side side, long priceTicks, long lots, long clientOrderId) {
        OrderEntry order = venue.limit(accountId, 1, side, priceTicks, lots);
        order.clientOrderIdLow = clientOrderId;
        venue.exchange.submitOrder(venue.next(), order);
        return events.reference;
    }
}
