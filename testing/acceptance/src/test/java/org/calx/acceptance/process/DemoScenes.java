package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import tools.jackson.databind.JsonNode;

/** A running demo's tour, as its page uses it. */
record DemoScenes(Api api) {
    /** The scenes of the six buttons. Those that move prices come last. */
    static final List<String> BUTTONS =
            List.of("split_order", "informed_flow", "spoofing", "node_failure", "member_default", "index_jump");

    /** Waits until each of the nine parts has a figure. */
    void awaitFigures() {
        for (String part :
                List.of("index", "futures", "options", "maker", "broker", "clearing", "renting", "finance")) {
            Poll.slowlyUntil(
                    "a figure for " + part, () -> tour().at("/figures/" + part).asDouble(0) > 0);
        }
        Poll.slowlyUntil("a count of alerts", () -> tour().get("figures").has("supervision"));
    }

    /** Waits until the tour offers a scene. */
    void awaitScene(String scene) {
        Poll.slowlyUntil(
                "the scene " + scene, () -> tour().findValuesAsString("scene").contains(scene));
    }

    /** Plays a scene to its end, and returns its run. The page must have a sentence for each of its steps. */
    JsonNode play(String scene) {
        awaitScene(scene);
        api.result("private/calx.start_demo_scene?scene=" + scene);
        JsonNode run = runOf(scene);
        while ("running".equals(run.get("state").asString())) {
            JsonNode before = run;
            Poll.slowlyUntil("progress after " + before, () -> !runOf(scene).equals(before));
            run = runOf(scene);
        }
        assertThat(run.get("state").asString()).as("%s", run).isEqualTo("done");
        assertThat(Launcher.root().resolve("ui/src/sections/tour/scenes/" + scene + ".ts"))
                .content()
                .contains(run.findValuesAsString("step").stream()
                        .map(step -> step + ":")
                        .toList());
        return run;
    }

    private JsonNode runOf(String scene) {
        return named(tour().get("scenes"), "scene", scene);
    }

    /** Returns the values of a run's first step of a kind. */
    static JsonNode step(JsonNode run, String step) {
        return named(run.get("steps"), "step", step).get("values");
    }

    private static JsonNode named(JsonNode list, String field, String name) {
        return list.valueStream()
                .filter(each -> each.get(field).asString().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + list));
    }

    private JsonNode tour() {
        return api.result("public/calx.get_demo_tour");
    }
}
