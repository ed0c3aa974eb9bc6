package org.calx.federation;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The result of a round as JSON. */
public final class ModelReport {
    private ModelReport() {}

    /** What everybody learns. */
    public static ObjectNode shared(Plan plan, Transcript transcript) {
        ObjectNode report = JsonMapper.shared().createObjectNode();
        report.put("from", plan.from().toString()).put("until", plan.until().toString());
        transcript.contributors().forEach(report.putArray("contributors")::add);
        plan.privacy().ifPresent(privacy -> report.putObject("privacy")
                .put("epsilon", privacy.epsilon())
                .put("delta", privacy.delta())
                .put("deviation", privacy.deviation()));
        ArrayNode withheld = report.putArray("withheld");
        for (int product = 0; product < plan.products(); product++) {
            if (!transcript.released().contains(product)) {
                withheld.add(plan.models().get(product / 2) + (product % 2 == 1 ? " spot" : " on-demand"));
            }
        }
        add(report.putObject("coefficients"), plan, PriceModel.fit(transcript.sums(), plan.sharedPenalty()));
        return report;
    }

    /** The same, with the model corrected by a provider's own data, and its price for one on-demand GPU of each model that has data. */
    public static ObjectNode own(Plan plan, Transcript transcript, PriceSums own) {
        ObjectNode report = shared(plan, transcript);
        PriceModel corrected =
                PriceModel.fit(transcript.sums(), plan.sharedPenalty()).corrected(own, plan.penalty());
        add(report.putObject("ownCoefficients"), plan, corrected);
        ArrayNode prices = report.putArray("prices");
        for (int model = 0; model < plan.models().size(); model++) {
            boolean isSold = own.offers(2 * model) + own.offers(2 * model + 1) > 0;
            if (isSold
                    || transcript.released().contains(2 * model)
                    || transcript.released().contains(2 * model + 1)) {
                prices.addObject()
                        .put("model", plan.models().get(model))
                        .put("sold", isSold)
                        .put("perGpuHour", Math.exp(corrected.logPrice(model, false, 1)));
            }
        }
        return report;
    }

    private static void add(ObjectNode node, Plan plan, PriceModel model) {
        double[] values = model.coefficients();
        ObjectNode models = node.put("intercept", values[0])
                .put("spot", values[1])
                .put("logGpus", values[2])
                .putObject("models");
        for (int at = 0; at < plan.models().size(); at++) {
            models.put(plan.models().get(at), values[PriceModel.FIRST_MODEL + at]);
        }
    }
}
