package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.calx.api.client.OrderRequest;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.maker.Decision;
import org.calx.maker.Flow;
import org.calx.maker.Picture;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.maker.port.Port;
import org.calx.model.Currency;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.Side;
import org.calx.testkit.gateway.GatewayVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A maker with only an API key, beside its owner's other activities. The book is 249 to 251 around a mark of 250. */
class MakerGuardsTest {
    private static final int FUTURE = 1;
    private static final long HOUR_NS = QuoteGroupLimits.MAX_PERIOD_NS;

    private TestCounter counter;
    private Port port;
    private int call;
    private int put;

    private void open(boolean isBinary) {
        BinaryServer binary = BinaryServer.open(BinarySettings.local(0));
        counter = new TestCounter(new GatewayVenue(config -> config, binary)) {
            @Override
            public Port connect() {
                URI url = Gateway.pack(
                        List.of(URI.create("ws://127.0.0.1:" + venue.gateway.port() + "/ws/api/v2")),
                        isBinary ? List.of(binary.address().toString()) : List.of());
                return new DeribitVenue(
                        new DeribitVenue.Access(url, GatewayVenue.KEY, GatewayVenue.SECRET), List.of("H100"));
            }

            @Override
            public void hold() {}

            @Override
            public void lose() {}
        };
        port = (Port) counter.connect();
        port.protection().limit(new QuoteGroupLimits(HOUR_NS, HOUR_NS, 5, 0, 0, 0));
        port.keepFlow();
        await(() -> port.begin(System.nanoTime()));
        await(() -> port.isReady() && !port.take(0).months().isEmpty());
        List<Picture.Option> options = port.take(0).months().getFirst().options();
        call = options.getFirst().instrumentId();
        put = options.getLast().instrumentId();
        port.quote(call, Side.SELL, 25, 5);
        port.quote(put, Side.SELL, 25, 5);
        await(() -> port.quoted(call, Side.SELL).lots()
                        + port.quoted(put, Side.SELL).lots()
                == 10);
    }

    @AfterEach
    void close() {
        port.close();
        counter.close();
    }

    private void await(BooleanSupplier condition) {
        PortCounter.until(() -> port.poll(System.nanoTime()), condition);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVenueStopsASweepBeforeTheMakerHearsOfIt(boolean isBinary) {
        open(isBinary);
        counter.trade(call, Side.BUY, 25, 5);

        assertThat(counter.resting()).isEmpty();
        await(() -> port.protection().isFrozen());
    }

    @Test
    void theOwnersOrdersAreNeitherCountedNorCancelled() {
        open(false);
        port.protection().valueBy(_ -> 0.5);
        GatewayVenue venue = counter.venue;
        venue.done(venue.operator.submitOrder(OrderRequest.limit(GatewayVenue.TRADER_ACCOUNT, call, Side.BUY, 15, 9)));
        counter.trade(call, Side.SELL, 15, 6);
        await(() -> port.instrument(call).holding().lots() == 6);
        await(port.cancelAll()::isDone);

        assertThat(port.protection().state().usedPercent()).isZero();
        assertThat(counter.resting()).containsExactly("BUY 3 at 15");
    }

    /** Two lots of 730 hours are sold 0.05 above their mark. */
    @Test
    void aTradeIsProfitAndADepositIsNot() {
        open(false);
        long beforeMicros = port.take(0).equityMicros();
        counter.trade(call, Side.BUY, 25, 2);
        GatewayVenue venue = counter.venue;
        venue.done(venue.operator.deposit(GatewayVenue.TRADER_ACCOUNT, Currency.USD, 300_000_000_000L));
        await(() -> port.take(0).equityMicros() > beforeMicros + 299_000_000_000L);

        Picture after = port.take(0);
        assertThat(after.equityMicros() - after.depositedMicros() + after.feesMicros())
                .isEqualTo(73_000_000);
    }

    @Test
    void theFlowHasTheOrdersOfOthersAndNotTheMakersHedge() {
        open(false);
        port.take(new Decision.Take(FUTURE, Side.BUY, 251, 1));
        await(() -> !port.isBusy(FUTURE, Side.BUY));
        assertThat(port.instrument(FUTURE).holding().lots()).isOne();
        counter.trade(FUTURE, Side.SELL, 249, 3);
        counter.trade(call, Side.BUY, 25, 2);

        List<String> traded = new ArrayList<>();
        await(() -> {
            port.flow().stream()
                    .filter(flow -> flow.kind() == Flow.Kind.TRADED)
                    .forEach(flow -> traded.add(flow.side() + " " + flow.lots() + " at " + flow.priceTicks()));
            return traded.size() >= 2;
        });
        assertThat(traded).containsExactlyInAnyOrder("SELL 3 at 249", "BUY 2 at 25");
    }
}
