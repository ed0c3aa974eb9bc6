package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.calx.grid.client.HttpRpc;
import org.calx.testkit.venue.Calx;
import tools.jackson.databind.JsonNode;

/** Compares what the page, the operator's command and the papers say of a customer who has saved no billing details. */
record OneBill(Path folder, HttpRpc customer, String name) {
    /** Both amounts are in dollars. */
    void assertTotalAndFees(String total, String fees) {
        assertThat(call("home.get_money", Map.of()).at("/balances/0/total").decimalValue())
                .isEqualByComparingTo(total);
        assertThat(Calx.output("venue", "account", "list", "--dir", folder).replaceAll(" +", " "))
                .contains("ACCOUNT NAME STATUS CURRENCY TOTAL", name + " active USD " + total + " ");
        assertThat(assertNamedInvoice("records").get("total").decimalValue()).isEqualByComparingTo(fees);
    }

    /** Issues a service's invoice, and returns it. */
    JsonNode assertNamedInvoice(String service) {
        JsonNode invoice = call(service + ".issue_open_papers", Map.of()).get(0);
        assertThat(invoice.get("html").asString()).contains(name);
        assertThat(call(service + ".get_own_document", Map.of("number", invoice.get("number"))))
                .isEqualTo(invoice);
        return invoice;
    }

    private JsonNode call(String method, Map<String, ?> params) {
        return customer.call("private/" + method, params, JsonNode.class);
    }
}
