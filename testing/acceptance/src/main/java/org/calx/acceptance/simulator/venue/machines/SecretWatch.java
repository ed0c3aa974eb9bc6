package org.calx.acceptance.simulator.venue.machines;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;

/** A stored secret reaches the programs of its owner that name it, and nothing else. */
final class SecretWatch implements Check {
    private static final String PREFIX = "stored-value-";
    private static final String VARIABLE = "'variable': '%s'";

    private final Scene scene;

    /** The secret of each program that has one. */
    private final Map<Program, Secret> secrets = new HashMap<>();

    /** When the deletion of each secret was acknowledged. */
    private final Map<Secret, Long> deletedS = new LinkedHashMap<>();

    private record Secret(Customer owner, String variable, String value) {}

    SecretWatch(Scene scene) {
        this.scene = scene;
    }

    /** Stores and replaces a secret for one program, and returns its variable. */
    String store(Turn turn, Program program) {
        Secret secret = new Secret(turn.customer(), program.name().replaceAll("\\W", "_"), PREFIX + program.name());
        for (String value : List.of(PREFIX + "replaced", secret.value)) {
            turn.call(Scene.GRID + "set_secret", VARIABLE + ", 'value': '%s'", secret.variable, value);
        }
        secrets.put(program, secret);
        turn.other()
                .filter(other -> isListed(other, secret))
                .ifPresent(other -> violate(other, "sees a stranger's secret"));
        return secret.variable;
    }

    void delete(Program program) {
        Secret secret = secrets.get(program);
        if (secret.owner
                .api()
                .attempt(Scene.GRID + "delete_secret", VARIABLE, secret.variable)
                .isOk()) {
            deletedS.put(secret, scene.nowS());
        }
    }

    @Override
    public void onCall(Call call) {
        if (call.method().matches(".*_(secret|batch|array)")
                && call.result().toString().contains(PREFIX)) {
            violate(call.method(), "returns a secret's value");
        }
    }

    @Override
    public void daily() {
        scene.executions().forEach(run -> {
            List<String> found = run.env.values().stream()
                    .filter(value -> value.startsWith(PREFIX))
                    .toList();
            List<String> expected = Stream.ofNullable(secrets.get(run.program))
                    .map(Secret::value)
                    .toList();
            scene.world.tally().judged("secrets");
            if (!found.equals(expected)) {
                violate(run.program, "has the secrets " + found + " instead of " + expected);
            }
        });
        // A restore of the whole venue also loses the log's note of a deletion.
        deletedS.entrySet()
                .removeIf(deleted -> deleted.getKey().owner.hasLeft() || scene.history.wasLost(deleted.getValue()));
        deletedS.keySet().stream()
                .filter(secret -> isListed(secret.owner, secret))
                .forEach(secret -> violate(secret.variable, "is listed after its deletion"));
    }

    private static boolean isListed(Customer customer, Secret secret) {
        return customer.api()
                .read(Scene.GRID + "get_secrets", "")
                .findValuesAsString("variable")
                .contains(secret.variable);
    }

    private void violate(Object subject, String text) {
        scene.violate(Promise.MINE_STAYS_MINE, "wrong-secret", subject, text);
    }
}
