package org.calx.finance.actus;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** The dates of a contract's events, which follow from its terms alone. */
final class Timeline {
    private static final String REDEMPTION = "PrincipalRedemption";
    private static final String INSTALMENT = "nextPrincipalRedemptionPayment";

    /**
     * A scheduled event.
     *
     * @param time when it is paid
     * @param calculationTime up to when interest accrues for it
     * @param value its amount or rate where the terms give one, otherwise null
     */
    record Step(LocalDateTime time, LocalDateTime calculationTime, EventType type, BigDecimal value) {}

    private final Terms terms;
    private final Conventions conventions;
    private final String type;
    private final LocalDateTime start;
    private final LocalDateTime statusDate;
    private final boolean endOfMonth;
    private final List<Step> steps = new ArrayList<>();
    private final LocalDateTime maturity;

    Timeline(Terms terms, String type, Conventions conventions) {
        this.terms = terms;
        this.type = type;
        this.conventions = conventions;
        start = terms.required("initialExchangeDate", Terms::parseTime);
        statusDate = terms.required("statusDate", Terms::parseTime);
        endOfMonth = terms.optional("endOfMonthConvention", Terms.oneOf("SD", "EOM"))
                .filter("EOM"::equals)
                .isPresent();
        maturity = terms.time("maturityDate")
                .or(() -> terms.time("amortizationDate"))
                .orElseGet(this::impliedMaturity);
        if (maturity.isBefore(start)) {
            throw new IllegalArgumentException("the contract matures before its initialExchangeDate");
        }
        steps.add(new Step(start, start, EventType.IED, null));
        add(maturity, EventType.MD, null);
        addPrincipal();
        addInterest();
        addResets();
        addAll(
                "ScalingIndex",
                EventType.SC,
                terms.text("scalingEffect")
                        .filter(effect -> effect.matches(".*[IN].*"))
                        .isPresent());
        addAll(
                "InterestCalculationBase",
                EventType.IPCB,
                terms.text("interestCalculationBase").filter("NTL"::equals).isPresent());
        terms.time("purchaseDate").ifPresent(time -> steps.add(new Step(time, time, EventType.PRD, null)));
        terms.time("terminationDate").ifPresent(time -> steps.add(new Step(time, time, EventType.TD, null)));
        steps.sort(Comparator.comparing(Step::time).thenComparing(Step::type));
    }

    /** All events in order, also those before the status date. */
    List<Step> steps() {
        return steps;
    }

    /** The calculation times of the instalments that repay the principal, which may go beyond maturity. */
    List<LocalDateTime> amortisationTimes() {
        LocalDateTime end = terms.time("amortizationDate").orElse(maturity);
        List<LocalDateTime> dates = new ArrayList<>(dates(REDEMPTION, end));
        dates.add(end);
        return dates.stream().map(conventions::calculationTime).toList();
    }

    private void add(LocalDateTime scheduled, EventType eventType, BigDecimal value) {
        steps.add(
                new Step(conventions.paymentTime(scheduled), conventions.calculationTime(scheduled), eventType, value));
    }

    private void addAll(String cycleName, EventType eventType, boolean applies) {
        if (applies) {
            dates(cycleName, maturity).forEach(date -> add(date, eventType, null));
        }
    }

    /** Without an anchor, a cycle begins one period after the initial exchange. */
    private Optional<Cycle> cycle(String name) {
        Optional<LocalDateTime> anchor = terms.time("cycleAnchorDateOf" + name);
        return terms.optional("cycleOf" + name, Cycle::parse)
                .map(cycle -> cycle.from(anchor.orElse(start.plus(cycle.period())), endOfMonth))
                .or(() -> anchor.map(Cycle::once));
    }

    private List<LocalDateTime> dates(String cycleName, LocalDateTime end) {
        return cycle(cycleName).map(cycle -> cycle.datesBefore(end)).orElse(List.of());
    }

    /** LAX's cycles: each runs until the next one's anchor. @return the dates of each */
    private List<List<LocalDateTime>> segments(String name, LocalDateTime end) {
        List<Cycle> cycles = arrayCycles(name);
        List<List<LocalDateTime>> segments = new ArrayList<>();
        for (int i = 0; i < cycles.size(); i++) {
            boolean isCut = i + 1 < cycles.size() && cycles.get(i + 1).anchor().isBefore(end);
            segments.add(cycles.get(i).datesBefore(isCut ? cycles.get(i + 1).anchor() : end));
        }
        return segments;
    }

    private List<Cycle> arrayCycles(String name) {
        List<LocalDateTime> anchors = terms.list("arrayCycleAnchorDateOf" + name, Terms::parseTime);
        List<Cycle> periods = terms.list("arrayCycleOf" + name, Cycle::parse);
        List<Cycle> cycles = new ArrayList<>();
        for (LocalDateTime anchor : anchors) {
            cycles.add(
                    cycles.size() < periods.size()
                            ? periods.get(cycles.size()).from(anchor, endOfMonth)
                            : Cycle.once(anchor));
        }
        return cycles;
    }

    private <T> T element(String name, Function<String, T> parser, int index) {
        List<T> values = terms.list(name, parser);
        if (index >= values.size()) {
            throw new IllegalArgumentException(name + " needs one value for each anchor date");
        }
        return values.get(index);
    }

    /** A segment's redemption; negative for a draw. */
    private BigDecimal arrayRedemption(int segment) {
        BigDecimal amount = element("arrayNextPrincipalRedemptionPayment", Terms::parseNumber, segment);
        return "DEC".equals(element("arrayIncreaseDecrease", Terms.oneOf("INC", "DEC"), segment))
                ? amount
                : amount.negate();
    }

    /** The date of the redemption that repays the rest, for terms that give an instalment instead of a maturity. */
    private LocalDateTime impliedMaturity() {
        BigDecimal notional = terms.required("notionalPrincipal", Terms::parseNumber);
        if ("LAX".equals(type)) {
            return impliedArrayMaturity(notional);
        }
        Cycle cycle = cycle(REDEMPTION)
                .filter(_ -> !"PAM".equals(type) && terms.has(INSTALMENT))
                .orElseThrow(() -> new IllegalArgumentException("maturityDate is missing"));
        int past = cycle.countBefore(statusDate);
        BigDecimal redemption = terms.required(INSTALMENT, Terms::parseNumber);
        if (!"LAM".equals(type)) {
            BigDecimal rate = terms.number("nominalInterestRate").orElse(BigDecimal.ZERO);
            redemption = redemption.subtract(
                    notional.multiply(rate).multiply(conventions.years(cycle.date(past), cycle.date(past + 1))));
        }
        return cycle.date(past + payments(notional, redemption) - 1);
    }

    private LocalDateTime impliedArrayMaturity(BigDecimal notional) {
        List<Cycle> cycles = arrayCycles(REDEMPTION);
        if (cycles.isEmpty()) {
            throw new IllegalArgumentException("maturityDate is missing");
        }
        Cycle last = cycles.getLast();
        List<List<LocalDateTime>> segments = segments(REDEMPTION, last.anchor());
        BigDecimal left = notional;
        for (int i = 0; i < segments.size(); i++) {
            long count = segments.get(i).stream()
                    .filter(date -> !date.isBefore(statusDate))
                    .count();
            left = left.subtract(arrayRedemption(i).multiply(BigDecimal.valueOf(count)));
        }
        return last.date(last.countBefore(statusDate) + payments(left, arrayRedemption(cycles.size() - 1)) - 1);
    }

    private static int payments(BigDecimal principal, BigDecimal redemption) {
        if (redemption.signum() <= 0) {
            throw new IllegalArgumentException(
                    "maturityDate is missing, and the instalments never repay the principal");
        }
        BigDecimal count = principal.divide(redemption, 0, RoundingMode.CEILING);
        return count.max(BigDecimal.ONE)
                .min(BigDecimal.valueOf(Cycle.MAX_DATES + 2L))
                .intValue();
    }

    private void addPrincipal() {
        addAll(REDEMPTION, EventType.PR, !"PAM".equals(type) && !"LAX".equals(type));
        List<List<LocalDateTime>> segments = segments(REDEMPTION, maturity);
        for (int i = 0; i < segments.size(); i++) {
            BigDecimal amount = arrayRedemption(i);
            segments.get(i).forEach(date -> add(date, amount.signum() < 0 ? EventType.PI : EventType.PR, amount));
        }
        if ("ANN".equals(type) && !terms.has(INSTALMENT)) {
            cycle(REDEMPTION)
                    .map(cycle -> cycle.anchor().minusDays(1))
                    .filter(eve -> eve.isAfter(start))
                    .ifPresent(eve -> add(eve, EventType.PRF, null));
        }
    }

    private void addInterest() {
        TreeSet<LocalDateTime> dates = new TreeSet<>(dates("InterestPayment", maturity));
        segments("InterestPayment", maturity).forEach(dates::addAll);
        if ("NAM".equals(type) || "ANN".equals(type)) {
            // Once instalments begin, interest is paid as part of them.
            cycle(REDEMPTION).ifPresent(cycle -> {
                dates.tailSet(cycle.anchor()).clear();
                dates.addAll(cycle.datesBefore(maturity));
            });
        }
        if (!dates.isEmpty() || cycle("InterestPayment").isPresent()) {
            dates.add(maturity);
        }
        Optional<LocalDateTime> capitalisedUntil = terms.time("capitalizationEndDate");
        capitalisedUntil.ifPresent(dates::add);
        for (LocalDateTime date : dates.headSet(maturity, true)) {
            add(
                    date,
                    capitalisedUntil.filter(until -> !date.isAfter(until)).isPresent() ? EventType.IPCI : EventType.IP,
                    null);
        }
    }

    private void addResets() {
        BigDecimal nextRate = terms.number("nextResetRate").orElse(null);
        for (LocalDateTime date : dates("RateReset", maturity)) {
            boolean isFixed = nextRate != null && date.isAfter(statusDate);
            add(date, isFixed ? EventType.RRF : EventType.RR, isFixed ? nextRate : null);
            nextRate = isFixed ? null : nextRate;
            if ("ANN".equals(type)) {
                add(date, EventType.PRF, null);
            }
        }
        List<List<LocalDateTime>> segments = segments("RateReset", maturity);
        for (int i = 0; i < segments.size(); i++) {
            boolean isFixed = element("arrayFixedVariable", Terms.oneOf("FIX", "VAR", "F", "V"), i)
                    .startsWith("F");
            BigDecimal rate = element("arrayRate", Terms::parseNumber, i);
            segments.get(i).forEach(date -> add(date, isFixed ? EventType.RRF : EventType.RR, rate));
        }
    }
}
