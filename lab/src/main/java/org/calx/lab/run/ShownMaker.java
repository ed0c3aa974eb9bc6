package org.calx.lab.run;

import java.util.Map;
import org.calx.gateway.shape.DemoMaker;
import org.calx.maker.Parameters;
import org.calx.maker.page.TraderDesk;
import tools.jackson.databind.JsonNode;

/** The desk of the demo's maker as the demo's gateway shows it. The gateway starts first, and has nothing to show until the market has. */
final class ShownMaker implements DemoMaker {
    private volatile Map<String, TraderDesk> desks = Map.of();

    void show(TraderDesk desk) {
        desks = Map.of("", desk);
    }

    @Override
    public JsonNode desks() {
        return TraderDesk.views(desks);
    }

    @Override
    public void change(String parameters) {
        TraderDesk desk = desks.get("");
        if (desk == null) {
            throw new IllegalArgumentException("the maker has not been started yet");
        }
        desk.change(Parameters.ofJson(parameters));
    }
}
