package org.calx.finance.actus;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.ZERO;
import static org.calx.finance.actus.Conventions.PRECISION;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.calx.finance.actus.Timeline.Step;

/** Applies a contract's events to its state. The state is the lender's; a borrower's events have the opposite sign. */
final class Contract {
    private final Terms terms;
    private final String type;
    private final Conventions conventions;
    private final Timeline timeline;
    private final BiFunction<String, LocalDateTime, BigDecimal> market;
    private final boolean hasLaggedBase;
    private final BigDecimal sign;
    private LocalDateTime accruedUntil;
    private BigDecimal notional = ZERO;
    private BigDecimal laggedBase = ZERO;
    private BigDecimal rate = ZERO;
    private BigDecimal accrued = ZERO;
    private BigDecimal instalment;
    private BigDecimal notionalScale;
    private BigDecimal interestScale;

    /** @param market the value of a market object at a time */
    Contract(Terms terms, BiFunction<String, LocalDateTime, BigDecimal> market) {
        this.terms = terms;
        this.market = market;
        type = terms.required("contractType", Terms.oneOf("PAM", "LAM", "NAM", "ANN", "LAX"));
        terms.optional("cyclePointOfInterestPayment", Terms.oneOf("E"));
        terms.optional("cyclePointOfRateReset", Terms.oneOf("B"));
        if (number("feeRate", ZERO).signum() != 0) {
            throw new IllegalArgumentException("feeRate is not supported");
        }
        sign = "RPA".equals(terms.required("contractRole", Terms.oneOf("RPA", "RPL"))) ? ONE : ONE.negate();
        conventions = new Conventions(terms);
        timeline = new Timeline(terms, type, conventions);
        hasLaggedBase = terms.optional("interestCalculationBase", Terms.oneOf("NT", "NTIED", "NTL"))
                .filter("NTL"::equals)
                .isPresent();
        accruedUntil = terms.required("statusDate", Terms::parseTime);
        notionalScale = number("notionalScalingMultiplier", ONE);
        interestScale = number("interestScalingMultiplier", ONE);
    }

    private BigDecimal number(String name, BigDecimal otherwise) {
        return terms.number(name).orElse(otherwise);
    }

    private BigDecimal required(String name) {
        return terms.required(name, Terms::parseNumber);
    }

    /** The holder's events from the status date, or from the purchase, until the end. Call it once. */
    List<ContractEvent> run(LocalDateTime end) {
        String currency = terms.text("currency").orElse("");
        LocalDateTime statusDate = accruedUntil;
        if (terms.required("initialExchangeDate", Terms::parseTime).isBefore(statusDate)) {
            open();
        }
        List<ContractEvent> events = new ArrayList<>();
        boolean isHeld = terms.time("purchaseDate")
                .filter(time -> !time.isBefore(statusDate))
                .isEmpty();
        for (Step step : timeline.steps()) {
            if (!step.time().isBefore(statusDate) && !step.time().isAfter(end)) {
                accrued = accrued.add(interest(accruedUntil, step.calculationTime()), PRECISION);
                accruedUntil = step.calculationTime();
                BigDecimal payoff = apply(step);
                isHeld |= step.type() == EventType.PRD;
                if (isHeld) {
                    events.add(new ContractEvent(
                            step.time(),
                            step.type(),
                            payoff.multiply(sign),
                            currency,
                            notional.multiply(sign),
                            rate,
                            accrued.multiply(sign)));
                }
            }
            if (step.type() == EventType.TD || step.type() == EventType.MD) {
                break;
            }
        }
        return events;
    }

    private BigDecimal interest(LocalDateTime from, LocalDateTime to) {
        return (hasLaggedBase ? laggedBase : notional).multiply(rate).multiply(conventions.years(from, to), PRECISION);
    }

    /** Takes the state from the terms: at the initial exchange, or at the status date of a loan that is running. */
    private void open() {
        notional = required("notionalPrincipal");
        laggedBase = number("interestCalculationBaseAmount", notional);
        rate = number("nominalInterestRate", ZERO);
        accrued = terms.number("accruedInterest").orElseGet(() -> timeline.steps().stream()
                .filter(step -> step.type() == EventType.IP || step.type() == EventType.IPCI)
                .map(Step::calculationTime)
                .filter(time -> time.isBefore(accruedUntil))
                .reduce((_, later) -> later)
                .map(lastPayment -> interest(lastPayment, accruedUntil))
                .orElse(ZERO));
        instalment = terms.number("nextPrincipalRedemptionPayment").orElseGet(() -> switch (type) {
            case "ANN", "NAM" -> annuity();
            default ->
                notional.divide(
                        BigDecimal.valueOf(Math.max(1, remainingInstalments().size())), PRECISION);
        });
    }

    private List<LocalDateTime> remainingInstalments() {
        // Instalments come before every other event of their day, except the initial exchange.
        boolean includesToday = instalment == null;
        return timeline.amortisationTimes().stream()
                .filter(time -> time.isAfter(accruedUntil) || includesToday && time.equals(accruedUntil))
                .toList();
    }

    /** The equal instalment that repays principal and interest on the remaining dates, with simple interest in each period. */
    private BigDecimal annuity() {
        List<LocalDateTime> times = remainingInstalments();
        if (times.isEmpty()) {
            return notional.add(accrued);
        }
        BigDecimal discount = ONE;
        BigDecimal discounts = ONE;
        for (int i = 1; i < times.size(); i++) {
            discount = discount.divide(
                    ONE.add(rate.multiply(conventions.years(times.get(i - 1), times.get(i)))), PRECISION);
            discounts = discounts.add(discount, PRECISION);
        }
        return notional.add(accrued)
                .add(interest(accruedUntil, times.getFirst()))
                .divide(discounts, PRECISION);
    }

    /** Changes the state. @return the payoff */
    private BigDecimal apply(Step step) {
        return switch (step.type()) {
            case IED -> {
                open();
                yield notional.add(number("premiumDiscountAtIED", ZERO)).negate();
            }
            case PR, PI -> redeem(step);
            case IP -> payInterest().multiply(interestScale);
            // The standard adds accrued interest to these two prices with the holder's sign.
            case PRD ->
                required("priceAtPurchaseDate").add(accrued.multiply(sign)).negate();
            case TD -> {
                notional = ZERO;
                yield required("priceAtTerminationDate").add(payInterest().multiply(sign));
            }
            case MD -> {
                BigDecimal principal = notional.multiply(notionalScale);
                notional = ZERO;
                yield principal.add(payInterest().multiply(interestScale));
            }
            default -> {
                refix(step);
                yield ZERO;
            }
        };
    }

    private BigDecimal payInterest() {
        BigDecimal paid = accrued;
        accrued = ZERO;
        return paid;
    }

    private BigDecimal redeem(Step step) {
        BigDecimal due =
                switch (type) {
                    case "LAX" -> step.value();
                    case "LAM" -> instalment;
                    default -> instalment.subtract(accrued);
                };
        BigDecimal redeemed = due.min(notional);
        notional = notional.subtract(redeemed, PRECISION);
        return redeemed.multiply(notionalScale);
    }

    /** The events without a payoff. */
    private void refix(Step step) {
        switch (step.type()) {
            case IPCI -> notional = notional.add(payInterest(), PRECISION);
            case RRF -> rate = step.value();
            case RR -> rate = resetRate(step);
            case PRF -> instalment = annuity();
            case IPCB -> laggedBase = notional;
            default -> scale(step);
        }
    }

    private BigDecimal resetRate(Step step) {
        BigDecimal target = observe("marketObjectCodeOfRateReset", step)
                .multiply(number("rateMultiplier", ONE))
                .add(number("rateSpread", ZERO))
                .add(step.value() == null ? ZERO : step.value());
        BigDecimal change = target.subtract(rate);
        change = change.min(number("periodCap", change));
        change = change.max(
                terms.number("periodFloor").map(floor -> floor.abs().negate()).orElse(change));
        BigDecimal reset = rate.add(change);
        reset = reset.min(number("lifeCap", reset));
        return reset.max(number("lifeFloor", reset));
    }

    private void scale(Step step) {
        BigDecimal factor = observe("marketObjectCodeOfScalingIndex", step)
                .divide(required("scalingIndexAtContractDealDate"), PRECISION);
        String effect = terms.required("scalingEffect", text -> text);
        interestScale = effect.contains("I") ? factor : interestScale;
        notionalScale = effect.contains("N") ? factor : notionalScale;
    }

    private BigDecimal observe(String codeTerm, Step step) {
        return market.apply(terms.required(codeTerm, text -> text), step.calculationTime());
    }
}
