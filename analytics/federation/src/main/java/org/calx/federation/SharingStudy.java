package org.calx.federation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.federation.PriceSums.Offer;

/**
 * Where sharing helps, measured on data of many providers: mean absolute errors of log prices in a later period.
 *
 * @param rows later prices of providers that have earlier ones
 * @param own their error with the provider's own model
 * @param shared with the shared model
 * @param corrected with the shared model corrected by the provider's own data
 * @param hiddenCases pairs of a provider and one of its GPU models, which is then removed from that provider's earlier data
 * @param hiddenOwn the mean error of those cases with the provider's own model
 * @param hiddenCorrected with the corrected shared model
 */
public record SharingStudy(
        long rows,
        double own,
        double shared,
        double corrected,
        long hiddenCases,
        double hiddenOwn,
        double hiddenCorrected) {
    private static final double PENALTY = 1;

    /** @param minSellers products with fewer sellers are left out of the shared model, as in a round */
    public static SharingStudy of(
            int models,
            Map<String, List<Offer>> earlier,
            Map<String, List<Offer>> later,
            int minSellers,
            Optional<Privacy> privacy) {
        List<PriceSums> all = earlier.values().stream()
                .map(offers -> PriceSums.of(models, offers))
                .toList();
        PriceModel common = shared(all, minSellers, privacy);
        DoubleSummaryStatistics[] errors = new DoubleSummaryStatistics[5];
        Arrays.setAll(errors, _ -> new DoubleSummaryStatistics());
        int number = 0;
        for (Map.Entry<String, List<Offer>> provider : earlier.entrySet()) {
            List<Offer> test = later.getOrDefault(provider.getKey(), List.of());
            PriceSums own = all.get(number);
            errors[0].combine(errors(PriceModel.fit(own, PENALTY), test));
            errors[1].combine(errors(common, test));
            errors[2].combine(errors(common.corrected(own, PENALTY), test));
            for (int model : test.stream().map(Offer::model).distinct().toList()) {
                List<Offer> rest = provider.getValue().stream()
                        .filter(offer -> offer.model() != model)
                        .toList();
                if (!rest.isEmpty() && rest.size() < provider.getValue().size()) {
                    List<Offer> hidden = test.stream()
                            .filter(offer -> offer.model() == model)
                            .toList();
                    PriceSums without = PriceSums.of(models, rest);
                    List<PriceSums> group = new ArrayList<>(all);
                    group.set(number, without);
                    PriceModel corrected = shared(group, minSellers, privacy).corrected(without, PENALTY);
                    errors[3].accept(
                            errors(PriceModel.fit(without, PENALTY), hidden).getAverage());
                    errors[4].accept(errors(corrected, hidden).getAverage());
                }
            }
            number++;
        }
        return new SharingStudy(
                errors[0].getCount(),
                errors[0].getAverage(),
                errors[1].getAverage(),
                errors[2].getAverage(),
                errors[3].getCount(),
                errors[3].getAverage(),
                errors[4].getAverage());
    }

    private static PriceModel shared(List<PriceSums> group, int minSellers, Optional<Privacy> privacy) {
        int products = group.getFirst().products();
        long[] total = new long[products * (1 + PriceSums.FIELDS)];
        for (PriceSums own : group) {
            long[] vector = privacy.map(each -> each.protect(own, group.size()))
                    .orElse(own)
                    .vector();
            Arrays.setAll(total, at -> total[at] + vector[at]);
        }
        return PriceModel.fit(
                PriceSums.ofVector(products, total, PriceSums.withSellers(products, total, minSellers)),
                privacy.map(each -> each.penalty(products)).orElse(PENALTY));
    }

    private static DoubleSummaryStatistics errors(PriceModel model, List<Offer> offers) {
        return offers.stream()
                .mapToDouble(offer -> Math.abs(model.logPrice(offer.model(), offer.isSpot(), offer.gpus())
                        - Math.log(offer.pricePerGpuHour())))
                .summaryStatistics();
    }
}
