package org.calx.acceptance.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.sdk.CalxClient;
import org.calx.sdk.RejectedException;
import org.calx.testkit.gateway.GatewayVenue;
import org.junit.jupiter.api.Test;

class JavaSdkTest {
    enum Direction {
        BUY,
        SELL
    }

    record Buy(String instrumentName, long amount, BigDecimal price, Optional<String> label) {}

    record Order(BigDecimal price, Direction direction, Optional<String> absent) {}

    record Placed(Order order) {}

    @Test
    void anyMethodIsCalledWithTheCallersRecords() {
        try (GatewayVenue venue = new GatewayVenue();
                CalxClient client = new CalxClient(venue.url(), GatewayVenue.KEY, GatewayVenue.SECRET)) {
            Buy buy = new Buy(GatewayVenue.SYMBOL, 1, new BigDecimal("2.41"), Optional.empty());
            Order expected = new Order(buy.price(), Direction.BUY, Optional.empty());
            assertThat(client.call("private/buy", buy, Placed.class).order()).isEqualTo(expected);
            assertThat(client.callList("private/get_open_orders", null, Order.class))
                    .containsExactly(expected);
            assertThatThrownBy(() -> client.call("private/buy", null)).isInstanceOf(RejectedException.class);
        }
    }
}
