package org.calx.acceptance.simulator.venue.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Creates and ends API keys, and knows which must end with them. */
final class Keys implements Check {
    private static final String SCOPE = "account:read_write trade:read_write";

    /** Its makers are the ids of the keys from which it descends, its own id, and the person at their root. */
    private record Key(Customer customer, String id, Caller api, List<Object> makers, Instant created) {}

    private final People people;
    private final AuthorityCheck authority;
    private final List<Key> keys = new ArrayList<>();

    Keys(People people, AuthorityCheck authority) {
        this.people = people;
        this.authority = authority;
    }

    void create(Turn turn) {
        Optional<Key> parent = turn.any(keys).filter(key -> key.customer.isPresent() && turn.chance(0.4));
        Optional<Person> person = people.colleague(turn).filter(_ -> turn.chance(0.4));
        if (parent.isPresent()) {
            authority.mustReject(
                    "a key creates a stronger key",
                    parent.get().api,
                    "private/create_api_key",
                    "'max_scope': 'wallet:read_write'");
            create(turn.as(parent.get().customer), parent.get().api, parent.get().makers);
        } else if (person.isPresent()) {
            create(turn.as(person.get().customer), person.get().session(), List.of(person.get()));
        } else {
            create(turn, turn.customer().api(), List.of());
        }
    }

    private void create(Turn turn, Caller maker, List<Object> makers) {
        JsonNode key =
                maker.call("private/create_api_key", "'max_scope': '%s'", turn.chance(0.6) ? SCOPE : "account:read");
        remember(turn, key, makers);
    }

    /** A person confirms or denies the login of a command line, whose key must then end with that person. */
    void logIn(Turn turn) {
        people.colleague(turn).ifPresent(person -> {
            Caller page = person.session();
            JsonNode started = page.call("public/identity.start_login", "");
            String code = "'user_code': '%s'".formatted(started.get("user_code").asString());
            if (turn.chance(0.2)) {
                page.call("private/identity.deny_login", code);
            } else {
                JsonNode key = page.call("private/create_api_key", "'max_scope': 'account:read'");
                page.call(
                        "private/identity.approve_login",
                        code + ", 'key_id': '%s', 'secret': '%s'",
                        key.get("client_id").asString(),
                        key.get("client_secret").asString());
            }
            JsonNode outcome = page.call(
                    "public/identity.poll_login",
                    "'device_code': '%s'",
                    started.get("device_code").asString());
            if (outcome.has("client_id")) {
                remember(turn.as(person.customer), outcome, List.of(person));
            }
        });
    }

    private void remember(Turn turn, JsonNode key, List<Object> makers) {
        String id = key.get("client_id").asString();
        keys.add(new Key(
                turn.customer(),
                id,
                turn.world().caller(turn.customer(), key),
                Stream.concat(makers.stream(), Stream.of(id)).toList(),
                turn.world().now()));
    }

    void end(Turn turn) {
        turn.any(keys).filter(key -> key.customer.isPresent()).ifPresent(key -> {
            key.customer
                    .api()
                    .call(turn.pick(List.of("private/remove_api_key", "private/reset_api_key")), "'id': '%s'", key.id);
            onEnded(turn.world(), key.id);
        });
    }

    /** Expects the end of all keys that go back to a key's id or to a person. */
    void onEnded(World world, Object maker) {
        List<Key> ended =
                keys.stream().filter(key -> key.makers.contains(maker)).toList();
        keys.removeAll(ended);
        ended.forEach(key -> authority.revoked("the key " + key.id, key.api));
    }

    @Override
    public void onIncident(Incident incident) {
        keys.removeIf(key -> incident.erased(Incident.VENUE, key.created));
    }
}
