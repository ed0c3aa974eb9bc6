package org.calx.app.fleet;

import java.math.BigDecimal;
import java.math.RoundingMode;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Named figures that a command prints as aligned lines or as one JSON object. */
final class Figures {
    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    private final ObjectNode figures = JsonMapper.shared().createObjectNode();

    Figures put(String name, String text) {
        figures.put(name, text);
        return this;
    }

    Figures put(String name, double value, int decimals) {
        figures.put(name, BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_EVEN));
        return this;
    }

    void print() {
        if (json) {
            System.out.println(figures);
        } else {
            figures.forEachEntry((name, value) -> System.out.printf("%-34s %s%n", name, value.asString()));
        }
    }
}
