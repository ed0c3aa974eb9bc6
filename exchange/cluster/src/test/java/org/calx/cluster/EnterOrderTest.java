package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.codec.EnterOrderDecoder;
import org.calx.api.codec.MessageHeaderDecoder;
import org.calx.api.codec.MessageHeaderEncoder;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.CommandEncoder;
import org.calx.model.OrderType;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.junit.jupiter.api.Test;

class EnterOrderTest {
    private static final int OPERATOR = 1;
    private static final int NEW = ProtocolVersion.ORDER_TERMS.number();
    private static final String LONG_LABEL = "a label of more than thirty-two characters";

    private final InProcessExchange exchange = new InProcessExchange(() -> 1);
    private final ExchangeClient operator = exchange.client(OPERATOR, 1);
    private final TradingDay day = new TradingDay(operator, 1);
    private final CommandEncoder encoder = new CommandEncoder(OPERATOR, 2);
    private final List<ExchangeEvent> events = new ArrayList<>();
    private int version = 1;

    EnterOrderTest() {
        day.open();
        operator.addReader((sequence, timestampNs, last, event) -> events.add(event));
    }

    @Test
    void anOrderHasTheSameTermsWhicheverCommandEntersIt() {
        goTo(NEW - 1);
        List<ExchangeEvent> before = entered();
        goTo(NEW);
        assertThat(entered()).hasSize(before.size()).isEqualTo(before);
    }

    /** What the exchange tells of orders with everything, without their own ids. */
    private List<ExchangeEvent> entered() {
        long linked = submit(order(Side.SELL, 260, "")).reference();
        events.clear();
        long orderId =
                submit(order(Side.BUY, 240, LONG_LABEL).linkedWith(linked)).reference();
        List<ExchangeEvent> told = new ArrayList<>();
        for (ExchangeEvent event : events) {
            switch (event) {
                case ExchangeEvent.OrderAccepted a ->
                    told.add(new ExchangeEvent.OrderAccepted(
                            0,
                            a.accountId(),
                            a.instrumentId(),
                            a.side(),
                            a.type(),
                            a.timeInForce(),
                            a.postOnly(),
                            a.priceTicks(),
                            a.quantityLots(),
                            a.clientOrderIdHigh(),
                            a.clientOrderIdLow(),
                            a.labelHigh(),
                            a.labelLow()));
                case ExchangeEvent.OrderLabelled l ->
                    told.add(new ExchangeEvent.OrderLabelled(
                            l.accountId(), 0, l.third(), l.fourth(), l.fifth(), l.sixth(), l.seventh(), l.eighth()));
                case ExchangeEvent.OrdersLinked l -> {
                    assertThat(List.of(l.orderId(), l.linkedOrderId())).containsExactly(orderId, linked);
                    told.add(new ExchangeEvent.OrdersLinked(l.accountId(), 0, 0));
                }
                default -> {}
            }
        }
        assertThat(told).hasSize(3);
        assertThat(day.await(operator.massCancel(1, 0)).accepted()).isTrue();
        return told;
    }

    private static OrderRequest order(Side side, long priceTicks, String label) {
        return new OrderRequest(
                1, TradingDay.INSTRUMENT, side, OrderType.LIMIT, TimeInForce.DAY, true, priceTicks, 3, "", label);
    }

    private CommandOutcome submit(OrderRequest order) {
        CommandOutcome outcome = day.await(operator.submitOrder(order));
        assertThat(outcome.reason()).isEqualTo(RejectReason.NONE);
        return outcome;
    }

    @Test
    void theNewCommandIsUsedWhereTheVenueHasIt() {
        assertThat(template(order(Side.BUY, 240, LONG_LABEL))).isNotEqualTo(EnterOrderDecoder.TEMPLATE_ID);
        encoder.venueIsAt(NEW);
        assertThat(template(order(Side.BUY, 240, ""))).isEqualTo(EnterOrderDecoder.TEMPLATE_ID);
    }

    private int template(OrderRequest order) {
        encoder.submitOrder(1, order);
        return new MessageHeaderDecoder().wrap(encoder.buffer(), 0).templateId();
    }

    @Test
    void anEarlierVenueRefusesIt() {
        encoder.venueIsAt(NEW);
        assertThat(answer(encoder.submitOrder(1, order(Side.BUY, 240, ""))))
                .isEqualTo(RejectReason.LATER_PROTOCOL_VERSION);
    }

    @Test
    void aTermIsSentOnlyWithOrdersThatHaveIt() {
        goTo(NEW);
        encoder.venueIsAt(NEW);
        OrderRequest order = order(Side.BUY, 240, "");
        OrderRequest later = order.with(order.terms().withMinimumLots(1));
        assertThat(answer(encoder.submitOrder(1, later))).isEqualTo(RejectReason.LATER_PROTOCOL_VERSION);
        assertThat(answer(encoder.submitOrder(2, order))).isEqualTo(RejectReason.NONE);
    }

    @Test
    void laterTermsAreRefusedLikeALaterCommand() {
        goTo(NEW);
        encoder.venueIsAt(NEW);
        encoder.submitOrder(1, order(Side.BUY, 240, ""));
        int blockLength = EnterOrderDecoder.BLOCK_LENGTH + 8;
        new MessageHeaderEncoder().wrap(encoder.buffer(), 0).blockLength(blockLength);
        assertThat(answer(MessageHeaderEncoder.ENCODED_LENGTH + blockLength))
                .isEqualTo(RejectReason.LATER_PROTOCOL_VERSION);
    }

    private RejectReason answer(int length) {
        exchange.offer(encoder.buffer(), 0, length);
        operator.poll();
        return ((ExchangeEvent.CommandResult) events.getLast()).reason();
    }

    private void goTo(int target) {
        while (version < target) {
            assertThat(day.await(operator.setProtocolVersion(++version)).accepted())
                    .isTrue();
        }
    }
}
