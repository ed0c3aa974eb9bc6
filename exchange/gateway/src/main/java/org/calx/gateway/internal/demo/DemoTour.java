package org.calx.gateway.internal.demo;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.calx.service.method.Field;
import tools.jackson.databind.JsonNode;

/** The demo's tour: a live figure for each part, scenes that a visitor can start, and roles. No method may block. */
public interface DemoTour {

    /** Returns the latest figures, and the latest run of each scene. */
    TourState state();

    /**
     * Starts a scene, unless it is running.
     *
     * @throws IllegalArgumentException if the demo has no scene of that name
     */
    void start(String scene);

    /** Returns the roles that a visitor can take, with their keys. */
    List<DemoRole> roles();

    /**
     * Calls the HTTP API of the demo's broker as its operator.
     *
     * @throws IllegalArgumentException if the request is not one for that API
     */
    CompletionStage<BrokerAnswer> callBroker(BrokerCall call);

    /** What the tour's page shows. */
    record TourState(
            @Field("One live figure for each part that has started, by the part's name.")
            Map<String, BigDecimal> figures,

            @Field("The scenes that can be started.") List<SceneRun> scenes) {}

    /** How far a scene has come. */
    enum SceneState {
        READY,
        RUNNING,
        DONE,
        FAILED
    }

    /** The latest run of a scene. */
    record SceneRun(
            @Field("The scene's name.") String scene,
            @Field("How far it has come.") SceneState state,
            @Field("What has happened, in order.") List<SceneStep> steps,
            @Field("The name of what it is waiting for.") Optional<String> waitsFor,
            @Field("Why it has failed.") Optional<String> problem) {}

    /** Something that a scene has done or observed. */
    record SceneStep(
            @Field("The kind of step.") String step,

            @Field("Its amounts and names, as the venue reported them.")
            Map<String, JsonNode> values) {}

    /** Names the scene to start. */
    record SceneRequest(@Field("The scene's name.") String scene) {}

    /** A role of the demo, with the keys that it needs. */
    record DemoRole(
            @Field("The role's name.") String role,
            @Field("The id of its API key.") String clientId,
            @Field("The secret of its API key.") String clientSecret,

            @Field("The operator's key in PEM, if the role signs commands.")
            Optional<String> signingKey) {}

    /** A request to the broker's HTTP API. */
    record BrokerCall(
            @Field("The HTTP method.") String method,
            @Field("The path and query after /api/.") String path,
            @Field("The request's body.") Optional<Map<String, JsonNode>> body) {}

    /** The broker's answer. */
    record BrokerAnswer(
            @Field("The HTTP status.") int status,
            @Field("The answer's body.") JsonNode body) {}
}
