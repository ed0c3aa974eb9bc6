package org.calx.acceptance.simulator.venue.market.finance;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.DealId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The terms that the rules read from a stored deal must be those that its customer sent or was shown, also after a loss of data. */
final class AgreedTerms {
    private final Commit commit;
    private final Map<DealId, Doc> agreed = new HashMap<>();

    AgreedTerms(Commit commit) {
        this.commit = commit;
    }

    void check(Doc stored) {
        if (commit.documents.isNew(stored)
                && commit.request().dealNumber() == stored.id().number()
                && !stored.has("holders")) {
            agreed.put(stored.id(), requested(stored, commit.request().params()));
        }
        if (agreed.get(stored.id()) instanceof Doc terms && !contains(stored.json(), terms.json())) {
            commit.findings.require(stored, false, "its terms are not the agreed " + terms.json());
        }
    }

    private Doc requested(Doc stored, Doc params) {
        ObjectNode json = ApiJson.MAPPER.createObjectNode();
        Doc terms =
                new Doc(stored.id(), json).set("account_id", commit.request().accountId());
        if (params.has("terms")) {
            json.set(
                    "terms", ((ObjectNode) params.at("terms").json()).deepCopy().without("lease"));
        }
        if (params.has("units")) {
            commit.findings.expect(stored, "the number of units", stored.get("units"), params.get("units"));
        }
        switch (commit.request().method()) {
            case "pledge_titles" ->
                json.putObject("terms").set("commitment", params.at("amount").json());
            case "request_policy" -> terms.set("premium_micros", params.micros("premium"));
            case "offer_units", "bid_units" -> terms.set("price_micros", params.micros("price"));
            case "offer_receivable", "offer_lease_receivable" ->
                terms.set("price_micros", params.has("price") ? params.micros("price") : stored.micros("quote/price"));
            case "quote_currency" -> terms.set("rate_micros", params.micros("rate"));
            case "buy_currency" -> terms.set("bought_micros", params.micros("amount"));
            case "lend_units" ->
                terms.set("rate_ppm", params.micros("rate"))
                        .set("premium_price_micros", params.has("premium") ? params.micros("premium") : 0);
            case "borrow_units" -> {
                Doc offer = commit.documents.after("unit_loan", params.get("id"));
                Stream.of("rate_ppm", "premium_price_micros", "counterparty", "security_id")
                        .forEach(field -> terms.set(field, offer.get(field)));
            }
            default -> {}
        }
        return terms;
    }

    /** Compares what an answer shows with the terms. */
    void onAnswer(Call call) {
        Doc shown = new Doc(null, call.result());
        if (call.did("private/finance.buy_receivable", "private/finance.buy_lease_receivable")) {
            Doc sale = commit.documents.after("receivable", shown.get("id"));
            commit.findings.expect(sale, "the shown price", shown.micros("price"), sale.get("price_micros"));
        } else if (call.did("private/finance.underwrite")) {
            Doc policy = commit.documents.after("policy", shown.get("id"));
            commit.findings.expect(policy, "the shown premium", shown.micros("premium"), policy.get("premium_micros"));
        } else if (call.did("private/finance.get_payoff")) {
            Doc loan = commit.documents.after("loan", call.params().get("id").asLong());
            // An answer that was under way during a fault may be older than the stored loan.
            boolean mayBeOlder = !commit.world.incidents().isHealthy()
                    || shown.micros("principal") != new LoanDebt(commit, loan).principalMicros();
            if (commit.world.tally().judgesUnless("finance.shown-debt", mayBeOlder)) {
                commit.findings.expect(
                        loan,
                        "the shown debt",
                        shown.micros("principal") + shown.micros("interest"),
                        new LoanDebt(commit, loan).payoffMicros(shown.get("time_s")));
            }
        } else if (call.did("private/finance.fund_loan", "private/finance.request_loan")
                && shown.is("state", "requested")
                && shown.has("collateral_value")
                && shown.micros("terms/commitment") > shown.micros("collateral_value")) {
            commit.world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "pledged-above-value",
                    "GPUs secure more than they are worth: " + call.result());
        }
    }

    private static boolean contains(JsonNode stored, JsonNode terms) {
        if (terms.isObject()) {
            return terms.propertyNames().stream().allMatch(name -> contains(stored.path(name), terms.get(name)));
        }
        if (terms.isArray()) {
            return IntStream.range(0, terms.size()).allMatch(index -> contains(stored.path(index), terms.get(index)));
        }
        return terms.isNumber()
                ? terms.asDecimal().compareTo(stored.asDecimal()) == 0
                : terms.asString().equalsIgnoreCase(stored.asString());
    }
}
