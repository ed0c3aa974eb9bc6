package org.calx.gateway.web;

import io.helidon.http.Status;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerResponse;

/** {@code /livez}: the gateway works. {@code /readyz}: its views are whole and follow the exchange. */
public final class Health implements HttpService {
    private final Entrance entrance;

    public Health(Entrance entrance) {
        this.entrance = entrance;
    }

    @Override
    public void routing(HttpRules rules) {
        rules.get(
                        "/livez",
                        (request, response) -> answer(
                                response, entrance.inside().loop().isWorking(), "the gateway must be started again"))
                .get("/readyz", (request, response) -> answerReadiness(response));
    }

    private void answerReadiness(ServerResponse response) {
        if (entrance.isDraining()) {
            answer(response, false, "draining");
        } else {
            answer(response, entrance.inside().isReady(), "no complete view of the exchange");
        }
    }

    private static void answer(ServerResponse response, boolean isGood, String complaint) {
        response.status(isGood ? Status.OK_200 : Status.SERVICE_UNAVAILABLE_503)
                .send((isGood ? "ok" : complaint) + "\n");
    }
}
