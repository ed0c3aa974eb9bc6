package org.calx.acceptance.simulator.venue.people;

import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Two compliance officers, and what customers bring to them. They end every case and dispute on the next day. */
public final class Officers {
    private static final List<String> DISPUTE_STATES = List.of("opened", "answered", "decided", "closed");

    private final World world;
    private final Caller first;
    private final Caller second;

    Officers(World world) {
        this.world = world;
        first = world.staff();
        second = world.caller(null, world.venue().newKey(0, "compliance"));
    }

    void apply(Turn turn) {
        apply(turn, turn.chance(0.8) ? "approved" : "needs_information");
    }

    /** Has a customer apply, and an officer give the application a state such as {@code approved}. */
    public static void apply(Turn turn, String state) {
        Customer customer = turn.customer();
        turn.call(
                "private/supervision.submit_application", """
                'application': {'name': '%s Simulated', 'company': false, 'country': 'DE', 'birth_date': '1980-01-01',
                'identifier': 'P%d', 'owners': [], 'bank_accounts': ['%s'], 'risk_disclosure_accepted': true,
                'experience_years': 5, 'can_bear_losses': true}""", customer, customer.accountId(), customer.bankAccount());
        review(turn, state);
    }

    /** Reports need an approved application, so a leaver's data is not erased while theirs is open. */
    void finishApplication(Turn turn) {
        JsonNode standing = turn.read("private/supervision.get_standing", "");
        if (standing.hasNonNull("customer") && !where("state", "approved").test(standing.get("customer"))) {
            review(turn, "approved");
        }
    }

    private static void review(Turn turn, String state) {
        turn.call(
                "private/supervision.add_document",
                "'kind': 'identity', 'content': '%s'",
                Base64.getEncoder().encodeToString("%PDF-1.4 simulated".getBytes(StandardCharsets.UTF_8)));
        JsonNode revision =
                turn.call("private/supervision.complete_application", "").get("revision");
        turn.world()
                .staff()
                .call(
                        "private/supervision.decide_application",
                        "'account_id': %d, 'revision': %s, 'state': '%s', 'reason': 'reviewed'",
                        turn.customer().accountId(),
                        revision,
                        state);
    }

    void dispute(Turn turn) {
        turn.any(turn.read("private/records.get_activity", "'count': 10").get("items"), _ -> true)
                .ifPresent(item -> turn.call(
                        "private/supervision.open_dispute",
                        "'kind': %s, 'id': %s, 'text': 'not as agreed'",
                        item.at("/receipt/kind"),
                        item.at("/receipt/id")));
    }

    void investigate(Turn turn) {
        Customer customer = turn.customer();
        JsonNode caseId = first.call(
                        "private/supervision.open_case", "'account_id': %d, 'reason': 'a tip'", customer.accountId())
                .at("/summary/case_id");
        first.call("private/supervision.add_note", "'case_id': %s, 'text': 'asked the customer'", caseId);
        String action = turn.pick(List.of("warn", "restrict", "suspend"));
        decide(caseId, action);
        world.venue().runFor(Duration.ofSeconds(2));
        if (!"warn".equals(action)
                && world.incidents().isHealthy()
                && customer.api()
                        .attempt(
                                "private/withdraw",
                                "'currency': '%s', 'amount': 1, 'address': '%s'",
                                world.setup().currency(),
                                customer.bankAccount())
                        .isOk()) {
            world.violate(
                    Promise.MINE_STAYS_MINE,
                    "beyond-authority",
                    customer + " withdraws after the decision to " + action);
        }
    }

    void relate(Turn turn) {
        turn.other(Trait.RELATED)
                .ifPresent(other -> first.call(
                        "private/supervision.set_control_group",
                        "'account_id': %d, 'with_account_id': %d",
                        turn.customer().accountId(),
                        other.accountId()));
    }

    void clearDesk() {
        first.readAll("private/supervision.get_cases", "cases", "").stream()
                .filter(where("state", "open", "proposed").or(where("action", "restrict", "suspend")))
                .forEach(open -> decide(open.get("case_id"), "dismiss"));
        first.read("private/supervision.get_disputes", "")
                .valueStream()
                .filter(where("state", "closed").negate())
                .forEach(open -> DISPUTE_STATES.stream()
                        .skip(DISPUTE_STATES.indexOf(open.get("state").asString()) + 1L)
                        .forEach(state -> first.attempt(
                                "private/supervision.advance_dispute",
                                "'dispute_id': %s, 'state': '%s', 'text': 'the record is right'",
                                open.get("dispute_id"),
                                state)));
    }

    private void decide(JsonNode caseId, String action) {
        first.call(
                "private/supervision.propose", "'case_id': %s, 'action': '%s', 'reason': 'reviewed'", caseId, action);
        second.call("private/supervision.approve", "'case_id': %s, 'action': '%s'", caseId, action);
    }
}
