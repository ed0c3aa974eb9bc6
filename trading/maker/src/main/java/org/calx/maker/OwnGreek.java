package org.calx.maker;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/** A Greek by the user's formula for one lot, in the Common Expression Language. What cannot be computed is NaN, which breaks its limit. */
public final class OwnGreek implements Sensitivity {
    private static final List<String> TERMS =
            List.of("forward", "strike", "log_moneyness", "years", "root_years", "volatility", "sign");

    /** An hour: on a month's last date no time is left, and formulas divide by it. */
    private static final double LEAST_YEARS = 1 / Greek.DAYS_A_YEAR / 24;

    private final String text;
    private final Formula formula;

    /** @throws WrongParameter if the name is taken or the formula is wrong; the message has the place in it */
    OwnGreek(String name, String text) {
        this.text = text;
        String key = "greeks." + name;
        if (!name.matches("[a-z][a-z0-9_-]*")
                || Arrays.stream(Limit.Kind.values())
                        .anyMatch(kind -> kind.word().equals(name))) {
            throw new WrongParameter(key, "must have a name in small letters that no limit has");
        }
        Set<String> names = new TreeSet<>(TERMS);
        Arrays.stream(Greek.values()).forEach(greek -> names.add(greek.word()));
        if (text.isBlank()) {
            throw new WrongParameter(key, "must have a formula");
        }
        try {
            formula = new Formula(text, names);
        } catch (IllegalArgumentException e) {
            throw new WrongParameter(key, "is wrong: " + e.getMessage() + "\nknown are " + String.join(", ", names));
        }
        if (!formula.isNumber()) {
            throw new WrongParameter(key, "must give a number with decimals");
        }
    }

    /** The formula as it was written. */
    @Override
    public String toString() {
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OwnGreek greek && text.equals(greek.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public double ofOption(MonthValues month, int i) {
        return of(
                month,
                month.strike(i),
                month.volatility(i),
                month.years(i),
                month.option(i).isCall() ? 1 : -1,
                greek -> greek.ofOption(month, i));
    }

    @Override
    public double ofFuture(MonthValues month) {
        return of(month, month.forward(), month.atTheMoney(), month.month().years(), 0, greek -> greek.ofFuture(month));
    }

    private double of(
            MonthValues month,
            double strike,
            double volatility,
            double leftYears,
            double sign,
            ToDoubleFunction<Greek> greeks) {
        Map<String, Double> terms = new HashMap<>();
        terms.put("forward", month.forward());
        terms.put("strike", strike);
        terms.put("log_moneyness", StrictMath.log(strike / month.forward()));
        double years = Math.max(LEAST_YEARS, leftYears);
        terms.put("years", years);
        terms.put("root_years", Math.sqrt(years));
        terms.put("volatility", volatility);
        terms.put("sign", sign);
        for (Greek greek : Greek.values()) {
            terms.put(greek.word(), greeks.applyAsDouble(greek));
        }
        return formula.evaluate(terms).orElse(null) instanceof Double value ? value : Double.NaN;
    }
}
