package org.calx.acceptance.simulator.venue.faults;

import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.client.RpcException;
import tools.jackson.databind.JsonNode;

/** Callers see their own writes, a repeated request does nothing more, and what has failed does not happen later. */
final class FinalAnswers implements Check {
    /** The manual lets a command arrive for this long after its call began, also if the connection broke earlier. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(10);

    private static final String WITHDRAW = "private/withdraw";
    private static final String CLOSE_POSITION = "private/close_position";
    private static final String START_INSTANCE = "private/grid.start_instance";
    private static final List<String> COMMANDS = List.of("private/buy", "private/sell", WITHDRAW);
    private static final List<String> IDS =
            List.of("id", "job_id", "order_id", "payment_id", "contract_id", "lease_id");
    private static final int RECENT_REQUESTS = 20;

    private record Attempt(Call call, Instant answered) {
        boolean explains(Instant created) {
            return (call.isOk() || call.isInDoubt())
                    && created.toEpochMilli() >= call.time().toEpochMilli()
                    && (!created.isAfter(answered)
                            || created.isBefore(call.time().plus(IN_FLIGHT)));
        }
    }

    private final World world;
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Call> requests = new ArrayList<>();

    FinalAnswers(World world) {
        this.world = world;
    }

    @Override
    public void onCall(Call call) {
        if (!call.isOk()
                && "internal_server_error".equals(call.error().error())
                && world.tally()
                        .judgesUnless("internal-error", !world.incidents().isHealthy())) {
            world.violate(Promise.ANSWER_IS_FINAL, "internal-error", call.toString(), call.method());
        }
        if (call.customer() == null) {
            return;
        }
        if (COMMANDS.contains(call.method()) || CLOSE_POSITION.equals(call.method())) {
            attempts.add(new Attempt(call, world.now()));
        }
        if (call.isOk() && call.params().has("request_id")) {
            requests.add(call);
        }
        if (call.isOk() && !isVisible(call)) {
            world.violate(Promise.ANSWER_IS_FINAL, "write-not-seen", "the next read does not show " + call);
        }
    }

    private boolean isVisible(Call call) {
        Caller api = call.customer().api();
        JsonNode result = call.result();
        try {
            return switch (call.method()) {
                case "private/buy", "private/sell" ->
                    api.read("private/get_order_state", "'order_id': %s", result.at("/order/order_id"))
                                    .path("filled_amount")
                                    .asInt(0)
                            >= result.at("/order/filled_amount").asInt(0);
                case WITHDRAW ->
                    made(call).anyMatch(where("id", result.get("id")))
                            && api.read("private/records.get_activity", "'group': 'cash'")
                                    .get("items")
                                    .valueStream()
                                    .anyMatch(item -> item.get("time_ms").asLong()
                                            >= call.time().toEpochMilli());
                case "private/grid.rent" ->
                    api.read("private/grid.get_lease", "'lease_id': %s", result.get("lease_id"))
                            .isObject();
                case "private/finance.request_loan" ->
                    api.read("private/finance.get_loans", "").valueStream().anyMatch(where("id", result.get("id")));
                default -> true;
            };
        } catch (RpcException e) {
            return !e.error().endsWith("not_found");
        }
    }

    /** Orders before the gateway has noticed its partition, and then asks for positions, which it cannot know. */
    void callCutOffGateway(Turn turn) {
        if (turn.customer().isPresent()) {
            turn.any(turn.read("public/get_instruments", "'currency': 'any', 'kind': 'future'"), _ -> true)
                    .ifPresent(future -> orderAndAsk(turn.customer().api(), future.get("instrument_name")));
        }
    }

    private void orderAndAsk(Caller api, JsonNode name) {
        JsonNode lowest =
                api.read("public/ticker", "'instrument_name': %s", name).path("min_price");
        if (!lowest.isNumber()) {
            return;
        }
        Call order = api.attempt("private/buy", "'instrument_name': %s, 'amount': 1, 'price': %s", name, lowest);
        if (!order.isOk()
                && "timed_out".equals(order.error().error())
                && api.attempt("private/get_positions", "'currency': 'any'").isOk()) {
            world.violate(Promise.ANSWER_IS_FINAL, "answered-while-cut-off", "positions are shown after " + order);
        }
    }

    /** Sends an earlier request again, as a client does that has lost the answer. */
    void repeat(Turn turn) {
        turn.any(requests.reversed().stream()
                        .limit(RECENT_REQUESTS)
                        .filter(call -> !call.customer().hasLeft())
                        .toList())
                .ifPresent(this::repeat);
    }

    private void repeat(Call first) {
        // A start is answered with the instance as it is now, and each later start has given that another job.
        boolean isStart = START_INSTANCE.equals(first.method());
        List<String> before = isStart ? instanceJobs(first) : List.of();
        JsonNode again = first.customer().api().probe(first.method(), first.params());
        world.note("repeated: " + first.method() + " " + first.params());
        boolean isNew = isStart
                ? !before.containsAll(instanceJobs(first))
                : IDS.stream().filter(first.result()::has).limit(1).anyMatch(id -> !first.result()
                        .get(id)
                        .equals(again.get(id)));
        if (isNew) {
            world.violate(Promise.ANSWER_IS_FINAL, "done-twice", "a repeat of " + first + " gives " + again);
        }
    }

    /** The latest job of each instance that has a start's name, and whether it waits for another. */
    private static List<String> instanceJobs(Call start) {
        return start.customer()
                .api()
                .read("private/grid.get_instances", "")
                .valueStream()
                .filter(where("name", start.params().get("name")))
                .map(instance -> instance.path("job_id") + " "
                        + "waiting".equals(instance.get("state").asString()))
                .toList();
    }

    @Override
    public void onIncident(Incident incident) {
        if (incident.losesData()) {
            requests.removeIf(call -> !call.time().isBefore(incident.lostSince()));
        }
    }

    @Override
    public void daily() {
        for (Attempt failed : attempts) {
            Call call = failed.call;
            if (call.isOk()
                    || !COMMANDS.contains(call.method())
                    || call.customer().hasLeft()
                    || !call.error().isTransient()
                            && world.incidents().since(call.time()).isEmpty()) {
                continue;
            }
            made(call)
                    .map(row -> Instant.ofEpochMilli(
                            row.path(row.has("order_id") ? "creation_timestamp" : "created_timestamp")
                                    .asLong()))
                    .filter(created -> created.isAfter(call.time())
                            && attempts.stream().noneMatch(each -> isAlike(each.call, call) && each.explains(created)))
                    .findFirst()
                    .ifPresent(created -> world.violate(
                            Promise.ANSWER_IS_FINAL,
                            "executed-late",
                            call + "; it took effect "
                                    + Duration.between(failed.answered, created).toSeconds() + " s after that answer",
                            call.error().error()));
        }
        attempts.clear();
    }

    private static boolean isAlike(Call one, Call other) {
        boolean closesSame = CLOSE_POSITION.equals(one.method())
                && one.params().path("instrument_name").equals(other.params().path("instrument_name"));
        return one.customer() == other.customer() && (closesSame || one.method().equals(other.method()));
    }

    /** The orders or withdrawals that have a call's terms. */
    private Stream<JsonNode> made(Call call) {
        Caller api = call.customer().api();
        JsonNode params = call.params();
        Stream<JsonNode> rows = WITHDRAW.equals(call.method())
                ? api.read("private/get_withdrawals", "'currency': %s, 'count': 100", params.get("currency"))
                        .get("data")
                        .valueStream()
                : Stream.concat(
                                api.read("private/get_open_orders", "").valueStream(),
                                api.read("private/records.get_history", "'subject': 'orders'")
                                        .get("rows")
                                        .valueStream())
                        .filter(where("instrument_name", params.get("instrument_name")))
                        .filter(order ->
                                call.method().endsWith(order.get("direction").asString()));
        if (WITHDRAW.equals(call.method())) {
            BigDecimal cents = params.get("amount").decimalValue().setScale(2, RoundingMode.DOWN);
            return rows.filter(row -> row.get("amount").decimalValue().compareTo(cents) == 0);
        }
        return rows.filter(row -> Stream.of("amount", "price")
                .allMatch(field -> row.path(field)
                                .asDecimal(BigDecimal.ZERO)
                                .compareTo(params.path(field).asDecimal(BigDecimal.ZERO))
                        == 0));
    }
}
