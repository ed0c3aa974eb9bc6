package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Poll;
import tools.jackson.databind.JsonNode;

/** Checks the scenes of the broker, the maker and supervision against what their own desks show. */
record DemoDesks(String url, Api visitor) {

    void checkSplit(JsonNode run) {
        JsonNode sent = run.at("/steps/0/values");
        String client = "?client=" + sent.get("client").asString();
        String orderId = broker("orders" + client).at("/0/client_order_id").asString();
        JsonNode detail = broker("orders/" + orderId + client);

        assertThat(detail.get("children").findValuesAsString("venue")).contains("calx", "simulated");
        assertThat(steps(run, "filled")
                        .mapToLong(fill -> fill.get("lots").asLong())
                        .sum())
                .isEqualTo(sent.get("lots").asLong())
                .isEqualTo(detail.at("/order/filled_lots").asLong());
        assertThat(steps(run, "compared", "too_thin")
                        .map(alone -> alone.get("venue").asString()))
                .containsExactly("calx", "simulated");
        boolean isBuy = "buy".equals(detail.at("/order/side").asString());
        steps(run, "compared").forEach(alone -> {
            BigDecimal more = alone.get("single")
                    .decimalValue()
                    .subtract(alone.get("split").decimalValue());
            assertThat(alone.get("saving").decimalValue()).isEqualByComparingTo(isBuy ? more : more.negate());
        });
    }

    /** Sends what the ticket sends by default, whether the market is open or not. */
    void checkTicket() {
        Poll.slowlyUntil("the broker has offers", () -> !relay("GET", "desk", "{}")
                .at("/result/body/books/0/asks")
                .isEmpty());
        JsonNode answer = relay("POST", "orders", """
                {"client": "ai-lab", "client_order_id": "web-1", "instrument": "H100-PERPETUAL", "side": "buy",
                 "strategy": "sweep", "lots": "8000", "limit_price": null, "parameters": {}}""");

        assertThat(answer.at("/result/status").asInt(0)).as("%s", answer).isEqualTo(200);
        String path = "orders/web-1?client=ai-lab";
        Poll.slowlyUntil(
                "the order has ended",
                () -> broker(path).at("/order/status").asString().matches("filled|cancelled"));
        assertThat(broker(path).at("/order/filled_lots").asLong()).isPositive();
        Poll.slowlyUntil(
                "the clerk's deposit waits",
                () -> broker("office").findValuesAsString("request").contains("POST payments"));
        assertThat(broker("office").at("/proofs/0/status").asString()).isEqualTo("proved");
        for (String outside : List.of("../ws", "/desk", "orders/..", "orders/a/../../..")) {
            assertThat(relay("GET", outside, "{}").at("/error/data/param").asString(""))
                    .as(outside)
                    .isEqualTo("path");
        }
    }

    void checkInformedFlow(JsonNode run) {
        boolean isBuy = "expects_more".equals(run.at("/steps/0/step").asString());
        // The rest of the maker's volatility follows the venue's marks, which others move.
        BigDecimal before = run.at("/steps/0/values/shift").decimalValue();
        BigDecimal after =
                steps(run, "requoted").findFirst().orElseThrow().get("shift").decimalValue();

        assertThat(steps(run, isBuy ? "buy" : "sell")).isNotEmpty();
        assertThat(after.compareTo(before)).as("%s", run).isEqualTo(isBuy ? 1 : -1);
        // A seller of calls hedges by buying the future.
        assertThat(steps(run, isBuy ? "hedge_bought" : "hedge_sold"))
                .as("%s", run)
                .hasSize(1);
        JsonNode flow = visitor.result("public/calx.get_demo_maker").at("/0/desk/flow");
        assertThat(flow.get("armed").asBoolean()).isTrue();
        assertThat(flow.get("orders")).isNotEmpty();
    }

    void checkSpoofing(JsonNode run) {
        JsonNode alert = steps(run, "alert").findFirst().orElseThrow();
        try (Api officer = signIn("compliance")) {
            JsonNode opened = officer.result("private/supervision.get_case?case_id=" + alert.get("case"));

            assertThat(opened.get("accounts")).containsExactly(alert.get("account"));
            assertThat(opened.get("alerts").findValuesAsString("rule")).contains("layering");
            assertThat(opened.get("alerts").findValuesAsString("instrument_name"))
                    .contains(run.at("/steps/0/values/instrument").asString());
            assertThat(officer.result("private/supervision.get_cases").get("cases"))
                    .as("no alert restricts anybody by itself")
                    .noneMatch(summary -> summary.hasNonNull("action"));
        }
    }

    private Api signIn(String name) {
        JsonNode role = visitor.result("private/calx.get_demo_roles")
                .valueStream()
                .filter(each -> name.equals(each.get("role").asString()))
                .findFirst()
                .orElseThrow();
        return new Api(
                url,
                String.join(
                        " ",
                        name,
                        role.get("client_id").asString(),
                        role.get("client_secret").asString()));
    }

    private JsonNode broker(String path) {
        return relay("GET", path, "{}").at("/result/body");
    }

    private JsonNode relay(String method, String path, String body) {
        return visitor.call("private/calx.call_demo_broker?method=%s&path=%s&body=%s"
                .formatted(method, encode(path), encode(body)));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static Stream<JsonNode> steps(JsonNode run, String... names) {
        return run.get("steps")
                .valueStream()
                .filter(step -> List.of(names).contains(step.get("step").asString()))
                .map(step -> step.get("values"));
    }
}
