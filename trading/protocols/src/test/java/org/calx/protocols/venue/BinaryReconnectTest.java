package org.calx.protocols.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.calx.api.event.ExchangeEvent;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.connect.internal.rpc.OwnOrder;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.RpcOrders;
import org.calx.connect.rpc.RpcException;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;
import org.calx.sdk.BinaryOrders;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The connection that the maker and the broker share, at two real gateways. The first is lost with one order whose answer is missing and
 * one that never arrived. The client's clock is virtual.
 */
class BinaryReconnectTest implements RpcAdapter.Listener {
    private final BinaryServer secondBinary = BinaryServer.open(BinarySettings.local(0));
    private final Notices notices = new Notices();
    private AcceptorVenue venue;
    private Cable web;
    private Cable binary;
    private Cable secondWeb;
    private RpcAdapter adapter;
    private CompletableFuture<?> signedIn = new CompletableFuture<>();
    private CompletableFuture<RpcOrders.Result> unanswered;
    private CompletableFuture<RpcOrders.Result> dropped;
    private long nowNs;
    private boolean isLost;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        venue = new AcceptorVenue(folder);
        web = new Cable(venue.gateway.port());
        binary = new Cable(venue.binary.address().port());
    }

    @AfterEach
    void close() throws IOException {
        adapter.close();
        web.close();
        secondWeb.close();
        venue.close();
    }

    private void loseFirstGateway() throws IOException {
        URI gateways = Gateway.pack(
                List.of(url(web.port()), url(secondWeb.port())),
                List.of("127.0.0.1:" + binary.port(), secondBinary.address().toString()));
        adapter = new RpcAdapter(
                new RpcAdapter.Login(gateways, SmallVenue.KEY, SmallVenue.SECRET, true), Tap.NONE, notices, this);
        awaitSignIn();
        binary.dropsAnswers = true;
        unanswered = bid("2.40");
        until("the exchange has the first order", () -> enteredTicks().size() == 1);
        binary.dropsRequests = true;
        dropped = bid("2.41");
        binary.close();
        until("the loss is noticed", () -> isLost);
        assertThat(List.of(unanswered, dropped)).noneMatch(CompletableFuture::isDone);
    }

    private static URI url(int port) {
        return URI.create("ws://127.0.0.1:" + port + "/ws/api/v2");
    }

    private CompletableFuture<RpcOrders.Result> bid(String price) {
        BigDecimal none = BigDecimal.ZERO;
        LimitOrder order = new LimitOrder(
                true, BigDecimal.ONE, new BigDecimal(price), LimitOrder.Life.GOOD_TILL_CANCELLED, false, none, none);
        return adapter.orders().place(SmallVenue.SYMBOL, order, "bid");
    }

    private List<Long> enteredTicks() {
        List<Long> ticks = new ArrayList<>();
        venue.tell((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.OrderAccepted order && order.accountId() == SmallVenue.TRADER_ACCOUNT) {
                ticks.add(order.priceTicks());
            }
        });
        return ticks;
    }

    private void until(String what, BooleanSupplier condition) {
        Poll.until(what, () -> {
            adapter.poll(nowNs);
            return condition.getAsBoolean();
        });
    }

    private void awaitSignIn() {
        until("it is signed in", () -> signedIn.isDone());
        signedIn.join();
    }

    @Test
    void theNextGatewayTellsWhatBecameOfEachRequest() throws IOException {
        secondWeb = new Cable(venue.startSecondGateway(secondBinary));
        loseFirstGateway();

        nowNs += TimeUnit.SECONDS.toNanos(1);
        awaitSignIn();

        assertThat(unanswered.resultNow().order().price().orElseThrow()).isEqualByComparingTo("2.40");
        assertThat(RpcException.of(dropped.exceptionNow()).code()).isEqualTo(BinaryOrders.NOT_APPLIED);
        CompletableFuture<RpcOrders.Result> next = bid("2.42");
        until("the next order is answered", next::isDone);
        assertThat(next.resultNow().order().price().orElseThrow()).isEqualByComparingTo("2.42");
        assertThat(enteredTicks()).containsExactly(240L, 242L);
    }

    @Test
    void withoutAGatewayTheOutcomesAreUnknownAfterTenSeconds() throws IOException {
        secondWeb = new Cable(venue.startSecondGateway(secondBinary));
        loseFirstGateway();

        nowNs += TimeUnit.SECONDS.toNanos(10);
        awaitSignIn();

        assertThat(List.of(unanswered, dropped))
                .allMatch(answer -> RpcException.of(answer.exceptionNow()).isLost());
        assertThat(enteredTicks()).containsExactly(240L);
    }

    @Test
    void aGatewayThatStartedLaterCannotTellButTakesOrders() throws IOException {
        AtomicInteger port = new AtomicInteger();
        secondWeb = new Cable(port::get);
        loseFirstGateway();
        port.set(venue.startSecondGateway(secondBinary));

        nowNs += TimeUnit.SECONDS.toNanos(1);
        awaitSignIn();

        assertThat(List.of(unanswered, dropped))
                .allMatch(answer -> RpcException.of(answer.exceptionNow()).isLost());
        CompletableFuture<RpcOrders.Result> cancel = adapter.orders().cancel(openOrderId());
        until("the order is cancelled", cancel::isDone);
        assertThat(cancel.resultNow().order().isOpen()).isFalse();
        assertThat(enteredTicks()).containsExactly(240L);
    }

    private String openOrderId() {
        CompletableFuture<List<OwnOrder>> open = adapter.queries().openOrders();
        until("the open orders are there", open::isDone);
        return open.resultNow().getFirst().id();
    }

    @Override
    public void onOpen() {
        signedIn = adapter.signIn(false);
    }

    @Override
    public void onLost() {
        isLost = true;
        signedIn = new CompletableFuture<>();
    }

    @Override
    public void onChannel(String channel, JsonNode data) {}
}
