package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.HedgePlan.BilledMonth;
import org.calx.analytics.internal.bill.HedgePlan.ModelHedge;
import org.calx.analytics.internal.bill.HedgePlan.PlannedOrder;

/**
 * Carries a bill's recent use forward, and hedges it at the minimum-variance ratio.
 *
 * @param first the first month to hedge
 * @param coverPercent the share of the use that is hedged
 */
public record Planner(List<Futures> products, YearMonth first, int months, int coverPercent) {
    /** The longest plan. */
    public static final int MAX_MONTHS = 36;

    private static final int MIN_CHANGES = 5;
    private static final int MAX_RATIO = 5;
    private static final double MIN_EXPLAINED = 0.8;
    private static final double BASIS_MOVE = 0.1;
    private static final long DAY_HOURS = Duration.ofDays(1).toHours();

    /**
     * One product's futures.
     *
     * @param index its monthly means, as far as they are known
     * @param symbols the future of a month, if it is listed
     */
    public record Futures(
            String product,
            String model,
            String currency,
            long lotHours,
            Map<YearMonth, Double> index,
            Function<YearMonth, Optional<String>> symbols) {}

    /** The product of a model, or of the model of which it is a variant, as H100NVL is of H100. One in this currency is preferred. */
    public static Optional<Futures> productOf(List<Futures> products, String model, String currency) {
        return products.stream()
                .filter(each -> model.equals(each.model) || model.matches("\\Q" + each.model + "\\E(SXM|PCIE|NVL).*"))
                .min(Comparator.comparing((Futures each) -> !each.currency.equals(currency))
                        .thenComparing(each -> !each.model.equals(model))
                        .thenComparing(each -> each.product.length()));
    }

    /** Regresses the changes of a price between adjacent months on those of an index. Empty with fewer than five changes. */
    public static Optional<Regression> regress(Map<YearMonth, Double> prices, Map<YearMonth, Double> index) {
        List<Regression.Point> changes = prices.keySet().stream()
                .filter(month -> Stream.of(month, month.minusMonths(1))
                        .allMatch(each -> prices.containsKey(each) && index.containsKey(each)))
                .map(month -> new Regression.Point(
                        index.get(month) - index.get(month.minusMonths(1)),
                        prices.get(month) - prices.get(month.minusMonths(1))))
                .toList();
        return changes.size() < MIN_CHANGES ? Optional.empty() : Regression.of(changes);
    }

    /** A model's figure, rounded for display. */
    public static BigDecimal round(double value, int digits) {
        return BigDecimal.valueOf(value).setScale(digits, RoundingMode.HALF_EVEN);
    }

    /** Plans the hedge of a bill. */
    public HedgePlan plan(CloudBill bill, BillAnswers answers) {
        List<String> notes = new ArrayList<>(bill.notes());
        if (bill.usage().isEmpty()) {
            notes.add("The bill has no charges for GPUs.");
        }
        List<RecentUse> uses = RecentUse.of(bill, answers);
        List<ModelHedge> hedges = uses.stream()
                .collect(
                        Collectors.groupingBy(use -> use.model + " " + use.currency, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(accounts -> hedge(bill, accounts, openPrices(bill, accounts.getFirst()), notes).stream())
                .toList();
        return new HedgePlan(
                bill.usage().stream()
                        .map(row -> new BilledMonth(
                                row.model(), row.month(), row.currency(), row.hours(), row.cost(), row.price()))
                        .toList(),
                hedges,
                products.stream()
                        .flatMap(product -> orders(product, hedges, uses))
                        .toList(),
                notes,
                uses.stream().map(RecentUse::assumption).toList(),
                uses.stream()
                        .flatMap(use -> use.questions().stream())
                        .distinct()
                        .toList());
    }

    /** For each hedge of a bill's plan, the mean GPUs of a month whose price no commitment fixes. */
    public static BiFunction<ModelHedge, YearMonth, BigDecimal> openGpus(CloudBill bill, BillAnswers answers) {
        List<RecentUse> uses = RecentUse.of(bill, answers);
        return (hedge, month) -> openGpus(uses, hedge, month);
    }

    private static BigDecimal openGpus(List<RecentUse> uses, ModelHedge hedge, YearMonth month) {
        return round(
                uses.stream()
                        .filter(use -> use.model.equals(hedge.model()) && use.currency.equals(hedge.currency()))
                        .mapToDouble(use -> use.openGpus(month))
                        .sum(),
                CloudBill.PRICE_DIGITS);
    }

    /** Credits and commitments do not move with the market, so they would distort the ratio. */
    private static Map<YearMonth, Double> openPrices(CloudBill bill, RecentUse used) {
        Map<YearMonth, Double> prices = new TreeMap<>();
        CloudBill.merge(bill.files().stream()
                        .flatMap(file -> file.uses().stream())
                        .filter(use -> !use.committed())
                        .map(BillExport.ExportedUse::regular)
                        .filter(row ->
                                row.model().equals(used.model) && row.currency().equals(used.currency)))
                .forEach(row ->
                        row.price().ifPresent(price -> prices.put(YearMonth.parse(row.month()), price.doubleValue())));
        return prices;
    }

    private Optional<ModelHedge> hedge(
            CloudBill bill, List<RecentUse> accounts, Map<YearMonth, Double> prices, List<String> notes) {
        RecentUse used = accounts.getFirst();
        Optional<BigDecimal> recentPrice = RecentUse.price(accounts);
        if (recentPrice.isEmpty()) {
            notes.add(used.model + ": the bill's last three months have no hours, so nothing is hedged.");
            return Optional.empty();
        }
        double[] openHours = plannedMonths()
                .mapToDouble(month -> hoursOf(month)
                        * accounts.stream()
                                .mapToDouble(use -> use.openGpus(month))
                                .sum())
                .toArray();
        Optional<Futures> product = productOf(products, used.model, used.currency);
        Optional<Regression> fit = product.filter(each -> each.currency.equals(used.currency))
                .flatMap(each -> regress(prices, each.index));
        note(used, product, fit).ifPresent(notes::add);
        product.filter(each -> each.currency.equals(used.currency) && followsPoorly(prices, each.index, fit))
                .ifPresent(_ ->
                        notes.add(used.model + ": the index has not followed your rents." + IndexTracking.ALTERNATIVE));
        double ratio = fit.map(line -> Math.clamp(line.slope(), 0, MAX_RATIO)).orElse(product.isPresent() ? 1.0 : 0);
        BigDecimal price = recentPrice.orElseThrow();
        double hours = Arrays.stream(openHours).sum();
        return Optional.of(new ModelHedge(
                used.model,
                used.currency,
                product.map(Futures::product),
                round(accounts.stream().mapToDouble(RecentUse::gpus).sum(), CloudBill.PRICE_DIGITS),
                price,
                round(ratio, CloudBill.PRICE_DIGITS),
                fit.map(Regression::points).orElse(0),
                fit.map(line -> round(ratio == 0 ? 0 : line.rSquared(), CloudBill.PRICE_DIGITS)),
                fit.map(line -> round(line.residual() * walkHours(openHours, YearMonth.from(bill.lastDay())), 2)),
                round(hours * price.doubleValue() * BASIS_MOVE, 2)));
    }

    /** An index that stands still gives no regression, so the prices themselves are compared then. */
    private static boolean followsPoorly(
            Map<YearMonth, Double> prices, Map<YearMonth, Double> index, Optional<Regression> fit) {
        return fit.map(line -> line.slope() <= 0 || line.rSquared() < MIN_EXPLAINED)
                .orElseGet(() -> RentTracking.of(prices, index)
                        .filter(RentTracking::poor)
                        .isPresent());
    }

    private static Optional<String> note(RecentUse used, Optional<Futures> product, Optional<Regression> fit) {
        String text;
        if (product.isEmpty()) {
            text = "no future is listed on this model, so it stays unhedged";
        } else if (!product.get().currency.equals(used.currency)) {
            text = "the future is in " + product.get().currency
                    + ", so a ratio of 1 is assumed and the exchange rate stays unhedged";
        } else if (fit.isEmpty()) {
            text =
                    "a ratio of 1 is assumed. Measuring it and the basis risk takes six months of bills and of a moving index";
        } else if (fit.get().slope() <= 0) {
            text = "your price has not followed the index, so futures would add risk";
        } else if (fit.get().slope() > MAX_RATIO) {
            text = "the measured ratio is cut to " + MAX_RATIO;
        } else {
            return Optional.empty();
        }
        return Optional.of(used.model + ": " + text + ".");
    }

    /** The basis is a random walk, so each month's change stays in the price of all planned hours from then on. */
    private double walkHours(double[] openHours, YearMonth lastBilled) {
        double squares = 0;
        for (int at = 0; at < months; at++) {
            double later = Arrays.stream(openHours).skip(at).sum();
            squares += later * later * (at == 0 ? Math.max(1, lastBilled.until(first, ChronoUnit.MONTHS)) : 1);
        }
        return Math.sqrt(squares);
    }

    private Stream<PlannedOrder> orders(Futures product, List<ModelHedge> hedges, List<RecentUse> uses) {
        return plannedMonths()
                .map(month -> {
                    double gpus = hedges.stream()
                            .filter(hedge -> hedge.product().equals(Optional.of(product.product)))
                            .mapToDouble(hedge -> openGpus(uses, hedge, month)
                                    .multiply(hedge.ratio())
                                    .doubleValue())
                            .sum();
                    long hours = Math.round(gpus * hoursOf(month) * coverPercent / 100);
                    return new PlannedOrder(
                            product.product,
                            month.toString(),
                            product.symbols.apply(month),
                            hours,
                            Math.round((double) hours / product.lotHours));
                })
                .filter(order -> order.lots() > 0);
    }

    /** The months of the plan. */
    public Stream<YearMonth> plannedMonths() {
        return Stream.iterate(first, month -> month.plusMonths(1)).limit(months);
    }

    /** The hours that a month has. */
    public static long hoursOf(YearMonth month) {
        return DAY_HOURS * month.lengthOfMonth();
    }
}
