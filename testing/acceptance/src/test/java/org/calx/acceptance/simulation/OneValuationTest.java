package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.Main;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;
import org.calx.view.Detail;
import org.calx.view.OrderView;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three firms run {@code calx maker} beside the house. September is almost fixed, and October has not begun. */
class OneValuationTest extends HouseStory {
    private static final String CALL = "'instrument_name': 'H100-30OCT26-2d5-C'";
    private static final String OWN_VOLATILITY = "volatility = 0.6, mark-weight = 0";
    private static final List<Integer> FIRMS = List.of(1, 2, 3);
    private static final Duration REACTION = Duration.ofSeconds(3);

    private final VenueMirror log = new VenueMirror(Detail.ORDERS);
    private int readEvents;

    private record Shown(OrderView order, long priceMicros) {}

    @Test
    void everybodyValuesAlikeAndNoQuoteOutlivesItsFixing() throws IOException {
        open();
        FIRMS.forEach(_ -> customer(20_000_000));
        Client customer = customer(1_000_000);
        checkTheHouseQuotes(customer);
        startMaker(1, overGateway(1));
        startMaker(2, overGateway(2) + OWN_VOLATILITY);
        startMaker(3, direct(3) + OWN_VOLATILITY);
        venue.runFor(REACTION);
        readQuotesAfterFixing();
        checkQuotesSurroundMarks();
        checkTickersGiveTheirMarks(customer);
        for (double fixing : new double[] {2.625, 2.26, 2.5}) {
            checkOldQuotesGiveNothing(fixing);
        }
        checkOneLot(customer);
        for (int firm : FIRMS) {
            venue.parts().remove("firm" + firm);
            venue.calx("maker", "replay", temp.resolve("firm" + firm)).orThrow();
        }
    }

    private void checkTheHouseQuotes(Client customer) {
        JsonNode order = buy(customer, "H100-Q1.27", 2, 1.03);
        assertThat(order.get("filled_amount").asInt()).isEqualTo(2);
        assertThat(order.get("average_price").asDouble()).isBetween(2.52, 2.53);
        assertThat(customer.call("public/ticker", "'instrument_name': 'H100-Q4.27'")
                        .get("best_ask_amount")
                        .asInt())
                .as("a quarter beyond the house's months")
                .isZero();
    }

    private void checkQuotesSurroundMarks() {
        for (int firm : FIRMS) {
            assertThat(log.accounts().get(firm).openOrders())
                    .as(venue.parts().log("firm" + firm))
                    .anyMatch(order -> order.instrument.spec.symbol().contains("SEP26"))
                    .allSatisfy(order -> assertThat(-gainMicros(shown(order)))
                            .as("%s of firm %d", order.instrument.spec.symbol(), firm)
                            .isBetween(10_000L, 70_000L));
        }
    }

    private static void checkTickersGiveTheirMarks(Client customer) {
        JsonNode ticker = customer.call("public/ticker", CALL.replace("30OCT", "30SEP"));
        double fixed = ticker.get("fixed_part").asDouble();
        double forward = ticker.get("underlying_mark_price").asDouble();
        assertThat(forward)
                .isEqualTo(mark(customer, ticker.get("underlying_index").asString()));
        assertThat(fixed).isGreaterThan(2);
        assertThat(Black76.price(
                        OptionType.CALL,
                        forward - fixed,
                        2.5 - fixed,
                        ticker.get("variance_years").asDouble(),
                        ticker.get("mark_iv").asDouble() / 100,
                        0))
                .isCloseTo(ticker.get("mark_price").asDouble(), within(2e-6));
    }

    /** The fastest possible customer could take any quote that rests after any command from the fixing on. */
    private void checkOldQuotesGiveNothing(double fixing) {
        venue.operate("fixing", "--product", "H100", "--price", fixing).orThrow();
        venue.runFor(REACTION);
        List<Shown> quotes = readQuotesAfterFixing();
        assertThat(quotes).isNotEmpty();
        assertThat(quotes.stream()
                        .filter(quote -> gainMicros(quote) > 0)
                        .map(quote -> quote.order().instrument.spec.symbol() + " " + quote.order().side + " at "
                                + quote.priceMicros())
                        .distinct())
                .as("after a fixing of %s", fixing)
                .isEmpty();
        checkQuotesSurroundMarks();
    }

    private void checkOneLot(Client customer) {
        JsonNode before = customer.call("public/ticker", CALL);
        customer.call("private/buy", CALL + ", 'amount': 1, 'price': " + before.get("best_ask_price"));
        venue.runFor(REACTION);
        JsonNode after = customer.call("public/ticker", CALL);
        assertThat(after.get("mark_iv").asDouble())
                .isCloseTo(before.get("mark_iv").asDouble(), within(2.0));
        JsonNode position = customer.call("private/get_position", CALL);
        for (String greek : List.of("delta", "gamma", "vega", "theta")) {
            assertThat(position.get(greek).asDouble())
                    .isNotZero()
                    .isCloseTo(730 * after.get("greeks").get(greek).asDouble(), within(0.01))
                    .isEqualTo(money(customer, "options_" + greek));
        }
        assertThat(money(customer, "delta_total"))
                .isCloseTo(2 * 3 * 730 + position.get("delta").asDouble(), within(1e-4));
    }

    private List<Shown> readQuotesAfterFixing() {
        List<Shown> quotes = new ArrayList<>();
        boolean isFixed = false;
        boolean isFirstRead = readEvents == 0;
        for (List<LoggedEvent> events = venue.events(); readEvents < events.size(); readEvents++) {
            LoggedEvent logged = events.get(readEvents);
            log.onEvent(logged.sequence(), logged.timestampNs(), logged.lastOfCommand(), logged.event());
            isFixed |= logged.event() instanceof ExchangeEvent.FixingPublished;
            if (isFixed && logged.lastOfCommand() && !isFirstRead) {
                log.accounts().all().forEach(account -> account.openOrders()
                        .forEach(order -> quotes.add(shown(order))));
            }
        }
        return quotes;
    }

    private static Shown shown(OrderView order) {
        return new Shown(order, order.priceTicks() * order.instrument.product.spec.tickMicros());
    }

    /** What a customer who takes the quote gains at the latest mark. */
    private static long gainMicros(Shown quote) {
        return quote.order().side.sign()
                * (quote.priceMicros() - quote.order().instrument.markMicros());
    }

    private String overGateway(int account) {
        JsonNode key = JsonMapper.shared()
                .readTree(venue.operate("key", "create", "--json", "--account", account, "--scopes", "read,trade")
                        .orThrow());
        return "venue { type = deribit, url = \"%s/ws/api/v2\", key = \"%s\", secret = \"%s\" }\n"
                .formatted(
                        venue.url().replace("http", "ws"),
                        key.get("client_id").asString(),
                        key.get("client_secret").asString());
    }

    private String direct(int account) {
        venue.operate(
                        "submit",
                        "RegisterSender",
                        "{\"senderId\": 3000, \"role\": \"PARTICIPANT\", \"accountId\": %d}".formatted(account))
                .orThrow();
        return "members = [\"127.0.0.1:14000\"], host = 127.0.0.1, sender = 3000, account = " + account + "\n";
    }

    private void startMaker(int account, String settings) throws IOException {
        String name = "firm" + account;
        Path file = Files.writeString(
                temp.resolve(name + ".conf"),
                settings + "\nproducts = [H100], ops = \"127.0.0.1:0\", recordings = " + name);
        venue.parts().add(name, Duration.ofMillis(20), () -> Main.execute("maker", "run", "--config", file.toString()));
    }
}
