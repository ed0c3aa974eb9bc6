package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.venue.Client;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A venue with options has a tick of 0.001, and one without them 0.01. The finer tick changes no amount of money in futures. */
class BaseTickTest extends HouseStory {
    private static final String CALL = "'instrument_name': 'H100-30OCT26-2d5-C'";

    @Test
    void futuresAndHedgesCostTheSameAtEitherTick() throws IOException {
        open("coarse", List.of("--maker", 1_000_000, "--without", "options"), 2.613, 1.207);
        List<String> coarse = prices("0.01");
        venue.close();
        open(2.613, 1.207);

        assertThat(prices("0.001")).containsExactlyElementsOf(coarse);
    }

    @Test
    void optionsTradeInThousandths() throws IOException {
        open();
        Client customer = customer(100_000);
        List<BigDecimal> offers = new ArrayList<>();
        for (String name : customer.call("public/get_instruments", "'currency': 'H100', 'kind': 'option'")
                .findValuesAsString("instrument_name")) {
            JsonNode offer = customer.call("public/ticker", "'instrument_name': '" + name + "'")
                    .path("best_ask_price");
            offers.add(offer.asDecimal(BigDecimal.ZERO));
        }
        assertThat(offers).anyMatch(offer -> offer.stripTrailingZeros().scale() == 3);

        BigDecimal price =
                customer.call("public/ticker", CALL).get("best_ask_price").decimalValue();
        price = price.subtract(new BigDecimal("0.001"));
        customer.call("private/sell", CALL + ", 'amount': 1, 'price': " + price);
        venue.settle();
        assertThat(customer.call("public/ticker", CALL).get("best_ask_price").decimalValue())
                .isEqualByComparingTo(price);
    }

    /** On each of three days and after a large order: the books and marks of months and of a quarter, and what hedges cost. */
    private List<String> prices(String tick) {
        Client customer = customer(1_000_000);
        List<String> seen = new ArrayList<>();
        for (String day : List.of("09-28", "09-29", "09-30")) {
            if (!"09-28".equals(day)) {
                advanceTo(day);
            }
            List<String> futures = new ArrayList<>(months(customer, 8));
            futures.add("H100-Q1.27");
            seen.add(buy(customer, futures.getFirst(), 25, 1.06)
                    .get("average_price")
                    .toString());
            for (String future : futures) {
                String named = "'instrument_name': '" + future + "'";
                assertThat(customer.call("public/get_instrument", named)
                                .get("tick_size")
                                .decimalValue())
                        .isEqualByComparingTo(tick);
                JsonNode book = customer.call("public/get_order_book", named);
                seen.add(day + " " + future + " " + book.get("bids") + book.get("asks") + book.get("mark_price"));
            }
            compare(customer, "buy", 5, 3).get("ways").forEach(way -> seen.add(day + " " + way));
        }
        return seen;
    }
}
