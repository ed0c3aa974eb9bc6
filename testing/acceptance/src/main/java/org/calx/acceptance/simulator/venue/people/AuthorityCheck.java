package org.calx.acceptance.simulator.venue.people;

import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.client.RpcException;
import tools.jackson.databind.JsonNode;

/** Revoked access stays revoked, and no key acts beyond its scope or its account. */
final class AuthorityCheck implements Check {
    private static final Pattern OWNERS_ONLY = Pattern.compile(
            "private/(edit|cancel|cancel_withdrawal|finance\\.(draw|repay|prepay|waive|cancel_.*|transfer_title)|grid\\.(release|extend|resell|dispute|replace|cancel_job|cancel_order))");
    private static final Pattern MOVES_MONEY = Pattern.compile("private/(buy|sell|withdraw|calx\\.set_allowance)");
    private static final int RECENT_CALLS = 30;
    /** The gateway allows few failed sign-ins at once, so each day tries only the latest revocations. */
    private static final int DAILY_PROBES = 5;

    /** {@code use} throws unless the access works. */
    private record Revocation(String what, String kind, Runnable use) {}

    private final World world;
    private final Caller outsider;
    private final Map<Revocation, Instant> revocations = new LinkedHashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<Customer, Caller> readOnlyKeys = new HashMap<>();

    AuthorityCheck(World world) {
        this.world = world;
        Customer customer = world.openAccount("outsider", Set.of());
        customer.standAside();
        outsider = customer.api();
    }

    void revoked(String what, Caller key) {
        revocations.put(new Revocation(what, "key", () -> key.read("private/get_positions", "")), world.now());
    }

    void removed(Person person) {
        BooleanSupplier isListed = () -> world.staff()
                .read("private/identity.get_users", "")
                .valueStream()
                .anyMatch(where("username", person.email));
        Runnable signIn = () -> {
            // Hashing a password is slow, so only a listed user tries.
            if (!isListed.getAsBoolean()) {
                throw new RpcException("sign_in_failed", "unknown user");
            }
            person.signIn();
        };
        revocations.put(new Revocation("the sign-in of " + person.email, "sign-in", signIn), world.now());
    }

    void mustReject(String what, Caller caller, String method, String fields, Object... values) {
        if (works(() -> caller.read(method, fields, values))) {
            world.violate(Promise.MINE_STAYS_MINE, "beyond-authority", what, method);
        }
    }

    /** Makes a recent call again with a key that only reads. */
    void useWrongKey(Turn turn) {
        turn.any(calls.reversed().stream()
                        .limit(RECENT_CALLS)
                        .filter(call -> !call.customer().hasLeft())
                        .toList())
                .ifPresent(call -> {
                    Caller reader = readOnlyKeys.computeIfAbsent(
                            call.customer(),
                            owner -> world.caller(
                                    owner, owner.api().call("private/create_api_key", "'max_scope': 'account:read'")));
                    if (works(() -> reader.probe(call.method(), call.params()))) {
                        world.violate(
                                Promise.MINE_STAYS_MINE,
                                "beyond-authority",
                                "a key that only reads can repeat " + call);
                    }
                });
    }

    /** The outsider goes first, because a second cancel or release would fail for anybody. */
    @Override
    public void beforeCall(String method, JsonNode params) {
        if (OWNERS_ONLY.matcher(method).matches()
                && world.tally()
                        .judgesUnless("beyond-authority", !world.incidents().isHealthy())
                && works(() -> outsider.probe(method, params))) {
            world.violate(Promise.MINE_STAYS_MINE, "beyond-authority", "an outsider can call " + method + " " + params);
        }
    }

    @Override
    public void onCall(Call call) {
        if (call.isOk()
                && call.customer() != null
                && (call.params().has("request_id")
                        || MOVES_MONEY.matcher(call.method()).matches()
                        || OWNERS_ONLY.matcher(call.method()).matches())) {
            calls.add(call);
        }
    }

    @Override
    public void afterRepair(Incident incident) {
        if (incident.kind() == Incident.Kind.RESTORE) {
            readOnlyKeys.clear();
        }
    }

    @Override
    public void daily() {
        probe(DAILY_PROBES);
    }

    @Override
    public void atEnd() {
        probe(revocations.size());
    }

    private void probe(int count) {
        for (Revocation revocation : List.copyOf(revocations.keySet()).reversed().stream()
                .limit(count)
                .toList()) {
            if (works(revocation.use)) {
                world.violate(
                        Promise.MINE_STAYS_MINE,
                        "access-returns",
                        revocation.what + " works, although it ended at " + revocations.remove(revocation),
                        revocation.kind);
            }
        }
    }

    private static boolean works(Runnable call) {
        try {
            call.run();
            return true;
        } catch (RpcException _) {
            return false;
        }
    }
}
