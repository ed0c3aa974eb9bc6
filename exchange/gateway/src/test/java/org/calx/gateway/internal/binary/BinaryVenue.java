package org.calx.gateway.internal.binary;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.model.ErrorTrade;
import org.calx.model.ProtocolVersion;
import org.calx.sdk.BinaryEndpoint;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;

/** A small venue with up to two gateways. */
final class BinaryVenue extends SmallVenue {
    static final Rate ANY_RATE = new Rate(1_000_000, 1_000_000);

    final TestGateway first;

    private final List<TestGateway> gateways = new ArrayList<>();

    BinaryVenue() {
        this(BinarySettings.local(0), limits -> limits.withRates(ANY_RATE, ANY_RATE, ANY_RATE));
    }

    BinaryVenue(BinarySettings settings, UnaryOperator<GatewayLimits> limits) {
        this(ProtocolVersion.newest(), settings, limits);
    }

    BinaryVenue(ProtocolVersion version, BinarySettings settings, UnaryOperator<GatewayLimits> limits) {
        super(version);
        first = start(GATEWAY, 0, settings, limits);
    }

    /** Starts the second gateway, which reads the events after this one. */
    TestGateway second(long afterSequence) {
        return start(LATE_GATEWAY, afterSequence, BinarySettings.local(0), limits -> limits);
    }

    private TestGateway start(int senderId, long after, BinarySettings settings, UnaryOperator<GatewayLimits> limits) {
        TestGateway gateway = new TestGateway(senderId, exchange, exchange.feed(after), settings, limits);
        gateways.add(gateway);
        // Other commands advance the state image that a late gateway asks for.
        Poll.until("the gateway is ready", () -> {
            long last = done(operator.heartbeat()).eventSequence();
            Poll.until("it has read the events", () -> gateway.client.lastEventSequence() >= last);
            return gateway.server.isReady();
        });
        return gateway;
    }

    Trader trader() {
        return new Trader(BinaryEndpoint.of(first.address()), Trader.logon(1)).awaitLogon();
    }

    <T> List<T> events(Class<T> kind) {
        List<T> found = new ArrayList<>();
        tell((_, _, _, event) -> {
            if (kind.isInstance(event)) {
                found.add(kind.cast(event));
            }
        });
        return found;
    }

    /** The latest trade, in which the trader has bought from the maker's resting order. */
    ErrorTrade lastPurchase() {
        List<ErrorTrade> trades = new ArrayList<>();
        tell((_, timestampNs, _, event) -> {
            if (event instanceof ExchangeEvent.Trade t) {
                trades.add(new ErrorTrade(
                        t.tradeId(),
                        t.instrumentId(),
                        t.priceTicks(),
                        t.quantityLots(),
                        TRADER_ACCOUNT,
                        MAKER_ACCOUNT,
                        t.aggressorFeeMicros(),
                        t.restingFeeMicros(),
                        FIRST_DAY,
                        timestampNs));
            }
        });
        return trades.getLast();
    }

    /** The limits of all orders that the exchange has accepted from the trader. */
    List<Long> traderPrices() {
        return events(ExchangeEvent.OrderAccepted.class).stream()
                .filter(order -> order.accountId() == TRADER_ACCOUNT)
                .map(ExchangeEvent.OrderAccepted::priceTicks)
                .toList();
    }

    @Override
    public void close() {
        gateways.forEach(TestGateway::close);
        super.close();
    }
}
