package org.calx.app.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.table.Columns;
import org.calx.table.TableFault;
import org.calx.table.TextFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A model's price in the report of a federated round. */
final class PriceSuggestion {
    private PriceSuggestion() {}

    /**
     * The suggestion in words.
     *
     * @throws UserError if the file is no provider's report, or has no price of the model
     */
    static String describe(Path file, String model) {
        JsonNode report = read(file);
        List<JsonNode> prices = report.path("prices")
                .valueStream()
                .filter(price -> price.path("model").isString()
                        && price.path("perGpuHour").asDouble(0) > 0)
                .toList();
        if (prices.isEmpty()
                || !report.path("from").isString()
                || !report.path("until").isString()) {
            throw new UserError(ExitCode.USAGE, file + " must be the output of calx lab federation join");
        }
        JsonNode price = prices.stream()
                .filter(each -> Columns.key(each.get("model").asString()).equals(Columns.key(model)))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        ExitCode.NOT_FOUND,
                        model + " was not in the round's plan, or had too few sellers; it has prices of "
                                + prices.stream()
                                        .map(each -> each.get("model").asString())
                                        .collect(Collectors.joining(", "))));
        return String.format(
                Locale.ROOT,
                "%s: about %.2f USD a GPU-hour on demand, from the prices of %d providers from %s to %s.%n%s%nNothing was changed. To set a price, use --price.",
                price.get("model").asString(),
                price.get("perGpuHour").asDouble(),
                report.path("contributors").size(),
                report.get("from").asString(),
                report.get("until").asString(),
                price.path("sold").asBoolean(false)
                        ? "You sell this model already, so that mostly repeats your own prices."
                        : "You do not sell it yet, so that is the others' price, partly adjusted by how yours differ on other models.");
    }

    private static JsonNode read(Path file) {
        try {
            return JsonMapper.shared().readTree(TextFile.read(file));
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        } catch (JacksonException e) {
            throw new UserError(
                    ExitCode.USAGE,
                    file + " is not JSON; it must be the unchanged output of calx lab federation join",
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new UserError(
                    ExitCode.USAGE, "cannot read " + file + " as the output of calx lab federation join", e);
        }
    }
}
