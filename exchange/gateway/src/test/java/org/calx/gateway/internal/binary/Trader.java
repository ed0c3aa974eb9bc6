package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryListener;
import org.calx.sdk.BinaryLogon;
import org.calx.sdk.BinaryOrders;
import org.calx.sdk.Credentials;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Execution;
import org.calx.sdk.binary.NewOrder;
import org.calx.sdk.binary.OrderAccepted;
import org.calx.sdk.binary.OrderAmended;
import org.calx.sdk.binary.OrderCancelled;
import org.calx.sdk.binary.OrderTriggered;
import org.calx.sdk.binary.QuoteGroup;
import org.calx.sdk.binary.QuoteRejected;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;

/** The SDK's client, with a line of text for each message that it hands over. */
final class Trader implements BinaryListener, AutoCloseable {
    final BinaryOrders client;
    final List<String> lines = new ArrayList<>();
    final Map<Long, Long> orderIds = new HashMap<>();
    final Map<Long, String> answers = new HashMap<>();
    int disconnects;

    Trader(BinaryEndpoint endpoint, BinaryLogon logon) {
        client = new BinaryOrders(endpoint, logon, this);
    }

    /** With heartbeats so rare that neither a slow machine nor a skipped clock ends the connection. */
    static BinaryLogon logon(int session) {
        return BinaryLogon.of(Credentials.secret(SmallVenue.KEY, SmallVenue.SECRET), session)
                .withHeartbeat(60)
                .withMaxResendAge(Duration.ofHours(1));
    }

    Trader awaitLogon() {
        until("logged on", client::isLoggedOn);
        return this;
    }

    void until(String what, BooleanSupplier condition) {
        Poll.until(what + ", after " + lines, () -> {
            client.poll();
            return condition.getAsBoolean();
        });
    }

    /** Starts a bid, which is good until it is cancelled. */
    NewOrder bid(long priceTicks, long lots) {
        return client.newOrder()
                .instrumentId(1)
                .side(Side.BUY)
                .priceTicks(priceTicks)
                .quantityLots(lots);
    }

    long sendBid(long priceTicks, long lots) {
        bid(priceTicks, lots);
        long request = client.send();
        client.flush();
        return request;
    }

    String answer(long request) {
        until("request " + request + " is answered", () -> answers.containsKey(request));
        return answers.get(request);
    }

    /** Sends the started request. @return the reports up to its answer, and the answer */
    List<String> call() {
        lines.clear();
        answer(client.send());
        return List.copyOf(lines);
    }

    /** Enters a bid. @return its id */
    long rest(long priceTicks, long lots) {
        long request = sendBid(priceTicks, lots);
        assertThat(answer(request)).isEqualTo("applied");
        return orderIds.get(request);
    }

    private void answered(long request, String answer) {
        assertThat(answers.put(request, answer))
                .as("an earlier answer to %d", request)
                .isNull();
        lines.add(answer);
    }

    @Override
    public void onApplied(Applied message) {
        orderIds.put(message.request(), message.orderId());
        answered(message.request(), "applied");
    }

    @Override
    public void onRejected(Rejected message) {
        answered(message.request(), message.code() + " " + message.text());
    }

    @Override
    public void onOutcomeUnknown(long request) {
        answered(request, "unknown");
    }

    @Override
    public void onOrderAccepted(OrderAccepted order) {
        lines.add("%s %s %d at %d %s %s"
                .formatted(
                        order.sequence() == 0 ? "open" : "accepted",
                        order.side(),
                        order.quantityLots(),
                        order.priceTicks(),
                        order.clientOrderId(),
                        order.label())
                .strip());
    }

    @Override
    public void onOrderAmended(OrderAmended order) {
        lines.add("amended " + order.quantityLots() + " at " + order.priceTicks());
    }

    @Override
    public void onOrderCancelled(OrderCancelled order) {
        lines.add("cancelled " + order.cancelledLots() + " " + order.reason());
    }

    @Override
    public void onOrderTriggered(OrderTriggered order) {
        lines.add("triggered");
    }

    @Override
    public void onExecution(Execution fill) {
        lines.add("%s %s %d at %d, %d left"
                .formatted(
                        fill.liquidity(), fill.side(), fill.quantityLots(), fill.priceTicks(), fill.remainingLots()));
    }

    @Override
    public void onQuoteGroup(QuoteGroup group) {
        lines.add("group " + group.quoteGroup() + " " + group.name());
    }

    @Override
    public void onQuoteRejected(QuoteRejected quote) {
        lines.add("quote " + quote.side() + " " + quote.text());
    }

    @Override
    public void onReset() {
        lines.add("reset");
    }

    @Override
    public void onDisconnected(String reason) {
        disconnects++;
    }

    @Override
    public void close() {
        client.abort();
    }
}
