package org.calx.app.risk;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.margin.JsonFault;
import org.calx.app.margin.JsonObject;
import org.calx.core.defaults.Waterfall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code calx waterfall}. */
@Command(name = "waterfall", description = "Allocate a default loss through the layers of the default waterfall.")
public final class WaterfallCommand implements Callable<Integer> {
    @Option(
            names = "--scenario",
            required = true,
            paramLabel = "FILE",
            description = "JSON file with the loss and each party's resources.")
    private Path file;

    /** A survivor, and the most that may be asked of it beyond its contribution. */
    private record Survivor(String id, long fund, long mostAssessed) {}

    @Override
    public Integer call() {
        if (!Files.isRegularFile(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "--scenario: there is no file " + file);
        }
        try {
            System.out.println(answer(JsonObject.read(file)));
        } catch (JsonFault fault) {
            throw new UserError(ExitCode.USAGE, fault.getMessage(), fault);
        } catch (ArithmeticException e) {
            throw new UserError(ExitCode.USAGE, file + ": survivors: together they do not fit 64 bits", e);
        }
        return ExitCode.OK;
    }

    private static ObjectNode answer(JsonObject scenario) {
        long loss = scenario.amount("loss");
        JsonObject defaulter = scenario.object("defaulter");
        long margin = defaulter.amount("margin");
        long fund = defaulter.amount("fund");
        defaulter.end();
        long house = scenario.amount("house");
        BigDecimal cap = scenario.decimal("assessmentCap");
        if (cap.signum() < 0) {
            throw scenario.fault("assessmentCap", "must not be below 0");
        }
        List<Survivor> survivors = survivors(scenario, cap);
        long gains = scenario.amount("gains");
        scenario.end();
        return json(
                survivors,
                Waterfall.of(
                        loss,
                        margin,
                        fund,
                        house,
                        survivors.stream().mapToLong(Survivor::fund).toArray(),
                        survivors.stream().mapToLong(Survivor::mostAssessed).toArray(),
                        gains));
    }

    private static List<Survivor> survivors(JsonObject scenario, BigDecimal cap) {
        Set<String> ids = new HashSet<>();
        return scenario.objects("survivors", member -> {
            String id = member.text("id");
            if (!ids.add(id)) {
                throw member.fault("id", id + " is there twice");
            }
            long contribution = member.amount("fund");
            BigDecimal most = cap.multiply(BigDecimal.valueOf(contribution)).setScale(0, RoundingMode.DOWN);
            if (most.unscaledValue().bitLength() >= Long.SIZE) {
                throw member.fault("fund", "times assessmentCap does not fit 64 bits");
            }
            return new Survivor(id, contribution, most.longValueExact());
        });
    }

    private static ObjectNode json(List<Survivor> survivors, Waterfall waterfall) {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        ArrayNode layers = root.putArray("layers");
        layer(layers, "margin", waterfall.margin());
        layer(layers, "fund", waterfall.fund());
        layer(layers, "house", waterfall.house());
        layer(layers, "survivors", Waterfall.sum(waterfall.survivorsFund()));
        layer(layers, "assessments", Waterfall.sum(waterfall.assessments()));
        ArrayNode members = root.putArray("members");
        for (int i = 0; i < survivors.size(); i++) {
            members.addObject()
                    .put("id", survivors.get(i).id())
                    .put("fund", waterfall.survivorsFund()[i])
                    .put("assessment", waterfall.assessments()[i]);
        }
        return root.put("haircut", waterfall.haircut()).put("tearUp", waterfall.tearUp());
    }

    private static void layer(ArrayNode layers, String name, long amount) {
        layers.addObject().put("layer", name).put("amount", amount);
    }
}
