package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.analytics.internal.bill.BillExport.ExportedUse;
import org.calx.analytics.internal.bill.HedgePlan.PlanAssumption;
import org.calx.analytics.internal.bill.HedgePlan.PlanQuestion;

/** One model's use in the last three months of one account's bills, and how much of it will go on. */
final class RecentUse {
    private static final int WEEK_DAYS = 7;
    private static final int SHORTEST_MONTH_DAYS = 28;
    private static final double DAY_HOURS = 24;

    /** Two levels of use differ if one is below this share of the other. */
    private static final double SAME_LEVEL = 0.85;

    final String model;
    final String currency;
    private final String source;
    private final BillAnswers answers;
    private final List<Dated> uses = new ArrayList<>();
    private final List<LocalDate> billed;
    private final LocalDate newestDay;
    private final String period;
    private final double gpus;
    private final Map<LocalDate, Double> committedByLastDay = new TreeMap<>();

    private record Dated(ExportedUse use, BillExport file) {
        double hoursOn(List<LocalDate> days) {
            YearMonth month = use.month();
            List<LocalDate> covered = file.days(month);
            return days.stream()
                    .filter(day -> YearMonth.from(day).equals(month) && covered.contains(day))
                    .mapToDouble(day -> use.dailyHours().isEmpty()
                            ? use.regular().hours().doubleValue() / covered.size()
                            : use.dailyHours().get(day.getDayOfMonth() - 1).doubleValue())
                    .sum();
        }
    }

    private RecentUse(
            List<BillExport> files, List<LocalDate> days, List<Dated> all, LocalDate newestDay, BillAnswers answers) {
        model = all.getFirst().use.regular().model();
        currency = all.getFirst().use.regular().currency();
        source = files.getFirst().source();
        this.answers = answers;
        this.newestDay = newestDay;
        all.stream()
                .filter(each -> !each.use.month().isBefore(YearMonth.from(days.getFirst())))
                .forEach(uses::add);
        billed = endsWithinADay(days) ? days.subList(0, days.size() - 1) : days;
        period = answers.period().orElseGet(this::likelyPeriod);
        gpus = isStale() && "latest".equals(period) ? 0 : gpusOn(takenDays());
        // A commitment that was bought or has run out during the bills counts as it stood at their end.
        List<LocalDate> committedDays =
                "months".equals(period) || gpusOn(last(WEEK_DAYS)) == 0 ? takenDays() : last(WEEK_DAYS);
        for (Dated each : uses) {
            double hours = each.use.committed() ? each.hoursOn(committedDays) : 0;
            if (hours > 0) {
                committedByLastDay.merge(
                        answers.lastCommittedDay(each.use), hours / DAY_HOURS / committedDays.size(), Double::sum);
            }
        }
        committedByLastDay.remove(LocalDate.MIN);
    }

    /** One for each account, model and currency. */
    static List<RecentUse> of(CloudBill bill, BillAnswers answers) {
        List<List<BillExport>> accounts = new ArrayList<>();
        for (BillExport file : bill.files().stream()
                .sorted(Comparator.comparing(BillExport::firstDay).thenComparing(BillExport::lastDay))
                .toList()) {
            accounts.stream()
                    .filter(files -> files.stream().allMatch(file::joins))
                    .findFirst()
                    .ifPresentOrElse(files -> files.add(file), () -> accounts.add(new ArrayList<>(List.of(file))));
        }
        List<RecentUse> all = new ArrayList<>();
        for (List<BillExport> files : accounts) {
            YearMonth last = YearMonth.from(Collections.max(files, Comparator.comparing(BillExport::lastDay))
                    .lastDay());
            List<LocalDate> days = IntStream.range(0, BillExport.RECENT_MONTHS)
                    .mapToObj(last::minusMonths)
                    .flatMap(month -> files.stream().flatMap(file -> file.days(month).stream()))
                    .distinct()
                    .sorted()
                    .toList();
            if (!days.isEmpty()) {
                files.stream()
                        .flatMap(file -> file.uses().stream().map(use -> new Dated(use, file)))
                        .collect(Collectors.groupingBy(
                                each -> each.use.regular().model() + " "
                                        + each.use.regular().currency(),
                                TreeMap::new,
                                Collectors.toList()))
                        .values()
                        .forEach(dated -> all.add(new RecentUse(files, days, dated, bill.lastDay(), answers)));
            }
        }
        return all;
    }

    /** An export of the current month has only a part of its last day, which shows as a drop after steady use. */
    private boolean endsWithinADay(List<LocalDate> days) {
        if (days.size() <= 2 || days.getLast().plusDays(1).getDayOfMonth() == 1) {
            return false;
        }
        double last = gpusOn(List.of(days.getLast()));
        double before = gpusOn(List.of(days.reversed().get(1)));
        return last > 0
                && last < before
                && before == gpusOn(List.of(days.reversed().get(2)));
    }

    /** A hedge that is too large is a bet. So a fall counts at once, and a rise only after four weeks. */
    private String likelyPeriod() {
        if (isStale()) {
            return billed.getLast().plusMonths(BillExport.RECENT_MONTHS).isAfter(newestDay) ? "mean" : "latest";
        }
        double latest = gpusOn(latestDays());
        return differ(latest, gpusOn(billed))
                        && (latest < gpusOn(billed) || !differ(latest, gpusOn(last(SHORTEST_MONTH_DAYS))))
                ? "latest"
                : "mean";
    }

    /** The last week, or its idle end if that is longer than a weekend. */
    private List<LocalDate> latestDays() {
        int idle = (int) last(WEEK_DAYS).reversed().stream()
                .takeWhile(day -> gpusOn(List.of(day)) == 0)
                .count();
        return last(idle > 2 ? idle : WEEK_DAYS);
    }

    private static boolean differ(double one, double other) {
        return Math.min(one, other) < SAME_LEVEL * Math.max(one, other);
    }

    private boolean isStale() {
        return !billed.getLast().plusDays(SHORTEST_MONTH_DAYS).isAfter(newestDay);
    }

    private List<LocalDate> last(int days) {
        return billed.subList(Math.max(0, billed.size() - days), billed.size());
    }

    private List<LocalDate> takenDays() {
        return switch (period) {
            case "latest" -> latestDays();
            case "months" ->
                billed.stream()
                        .map(day -> day.withDayOfMonth(1))
                        .distinct()
                        .flatMap(first -> first.datesUntil(first.plusMonths(1)))
                        .toList();
            default -> billed;
        };
    }

    private double gpusOn(List<LocalDate> days) {
        return Math.max(0, uses.stream().mapToDouble(each -> each.hoursOn(days)).sum() / DAY_HOURS / days.size());
    }

    double gpus() {
        return gpus;
    }

    /** The mean GPUs of a month whose price no commitment fixes. */
    double openGpus(YearMonth month) {
        return month.atDay(1)
                .datesUntil(month.plusMonths(1).atDay(1))
                .mapToDouble(day -> gpus - committedGpus(day))
                .average()
                .orElseThrow();
    }

    private double committedGpus(LocalDate day) {
        return Math.min(
                gpus,
                committedByLastDay.entrySet().stream()
                        .filter(each -> !each.getKey().isBefore(day))
                        .mapToDouble(Map.Entry::getValue)
                        .sum());
    }

    /** The price of the hours without a commitment, or of all if there are none. Each account weighs by its hours a day. */
    static Optional<BigDecimal> price(List<RecentUse> accounts) {
        return price(accounts, use -> !use.committed()).or(() -> price(accounts, _ -> true));
    }

    private static Optional<BigDecimal> price(List<RecentUse> accounts, Predicate<ExportedUse> counts) {
        BigDecimal hours = BigDecimal.ZERO;
        BigDecimal cost = BigDecimal.ZERO;
        boolean anyRuns = accounts.stream().anyMatch(account -> account.gpus > 0);
        for (RecentUse account : accounts) {
            if (!anyRuns || account.gpus > 0 || account.gpusOn(account.billed) == 0) {
                BigDecimal weight =
                        BigDecimal.ONE.divide(BigDecimal.valueOf(account.billed.size()), MathContext.DECIMAL64);
                hours = hours.add(
                        account.sum(counts, use -> use.regular().hours()).multiply(weight));
                cost = cost.add(account.sum(counts, account.answers::cost).multiply(weight));
            }
        }
        return hours.signum() > 0
                ? Optional.of(cost.divide(hours, CloudBill.PRICE_DIGITS, RoundingMode.HALF_EVEN))
                : Optional.empty();
    }

    private BigDecimal sum(Predicate<ExportedUse> counts, Function<ExportedUse, BigDecimal> amount) {
        return uses.stream().map(Dated::use).filter(counts).map(amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private BigDecimal leftOut() {
        return sum(_ -> true, use -> use.regular().cost().add(use.oneOff()).subtract(answers.cost(use)))
                .setScale(2, RoundingMode.HALF_EVEN);
    }

    PlanAssumption assumption() {
        List<LocalDate> days = takenDays();
        return new PlanAssumption(
                model,
                source,
                days.getFirst(),
                days.getLast(),
                days.size(),
                Planner.round(gpus, CloudBill.PRICE_DIGITS),
                Planner.round(committedGpus(LocalDate.MIN), CloudBill.PRICE_DIGITS),
                committedByLastDay.keySet().stream()
                        .max(Comparator.naturalOrder())
                        .filter(LocalDate.MAX::isAfter),
                currency,
                price(List.of(this)),
                leftOut());
    }

    List<PlanQuestion> questions() {
        List<PlanQuestion> questions = new ArrayList<>();
        if (answers.period().isEmpty() && gpusOn(billed) > 0) {
            periodQuestion().ifPresent(questions::add);
        }
        if (uses.stream().anyMatch(each -> each.file.currencyAssumed())) {
            questions.add(new PlanQuestion(
                    "currency",
                    source + ": which currency is the bill in?",
                    currency,
                    List.of("USD", "EUR", "CNY", "GBP", "JPY", "AUD", "CAD")));
        }
        if (answers.price().isEmpty() && leftOut().signum() != 0) {
            questions.add(ask(
                    "price",
                    "credits, refunds and corrections came to " + leftOut() + " " + currency
                            + ". Which price will you pay from now on?",
                    "regular",
                    "regular",
                    "paid"));
        }
        if (answers.commitment().isEmpty() && committedGpus(LocalDate.MAX) > 0) {
            questions.add(ask(
                    "commitment",
                    shown(committedGpus(LocalDate.MAX))
                            + " GPUs are prepaid or under a reservation or savings plan, so they are not hedged. Which is its last month?",
                    "continues",
                    "continues",
                    "ended"));
        }
        return questions;
    }

    private Optional<PlanQuestion> periodQuestion() {
        if (isStale()) {
            return Optional.of(ask(
                    "period",
                    "the bills end on " + billed.getLast()
                            + ", before the others. Does their mean use go on, or only that of the latest bills?",
                    period,
                    "mean",
                    "latest"));
        }
        if (differ(gpusOn(latestDays()), gpusOn(billed))) {
            return Optional.of(ask(
                    "period",
                    "the mean use was " + shown(gpusOn(billed)) + " GPUs, and the latest " + shown(gpusOn(latestDays()))
                            + ". Which will go on?",
                    period,
                    "mean",
                    "latest"));
        }
        return billed.size() < SHORTEST_MONTH_DAYS
                ? Optional.of(ask(
                        "period",
                        "the bills cover only " + billed.getFirst() + " to " + billed.getLast()
                                + ". Does that mean use go on, or was it all the use of whole months?",
                        period,
                        "mean",
                        "months"))
                : Optional.empty();
    }

    private PlanQuestion ask(String topic, String text, String taken, String... choices) {
        return new PlanQuestion(topic, model + ", " + source + ": " + text, taken, List.of(choices));
    }

    private static String shown(double count) {
        return Planner.round(count, 2).stripTrailingZeros().toPlainString();
    }
}
