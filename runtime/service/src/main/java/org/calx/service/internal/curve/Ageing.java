package org.calx.service.internal.curve;

import com.typesafe.config.ConfigUtil;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;

/**
 * The stated slope of a compute product's curve: how fast the rent of a GPU model is expected to fall.
 *
 * @param yearlyDecay the continuous rate; 0.175 takes 16 % off in a year
 */
public record Ageing(double yearlyDecay) {
    /** Its key in the section {@code curve}, and in a product's part of that section. */
    public static final String KEY = "ageing";

    /** Rents are sticky, and the running and the next month convert into leases at the index. So the slope starts after them. */
    private static final int FLAT_DAYS = 62;

    private static final int MIDDLE_DAY = 15;
    private static final double YEAR_DAYS = 365;
    private static final long PPM = 1_000_000;
    private static final int MIN_TERM_MONTHS = 6;
    private static final int MAX_TERM_MONTHS = 60;
    private static final double MIN_TERM_SHARE = 0.1;
    private static final int BISECTIONS = 40;

    /** A term price also pays for commitment, so it moves the rate only half way, and by no more than this. */
    private static final double MAX_TERM_EFFECT = 0.05;

    /** A product's slope in a file with the section {@code curve}; empty if none is stated, and for power and perpetuals. */
    public static Optional<Ageing> of(ConfigFile file, ProductSpec product) {
        return product.productClass() != ProductClass.COMPUTE || product.isPerpetual()
                ? Optional.empty()
                : read(file, "curve.products." + ConfigUtil.quoteString(product.code()))
                        .or(() -> read(file, "curve"));
    }

    /**
     * The slope that a section states.
     *
     * @throws org.calx.app.UserError naming the key that is wrong
     */
    public static Optional<Ageing> read(ConfigFile file, String section) {
        String at = section + "." + KEY;
        if (!file.has(at)) {
            return Optional.empty();
        }
        file.refuseUnknown(at, Set.of("depreciation", "power-share", "term-prices"));
        double byCost =
                file.number(at + ".depreciation", 0, 1, 0.2) * (1 - file.number(at + ".power-share", 0, 1, 0.125));
        String terms = at + ".term-prices";
        double byTerms = (file.has(terms) ? file.names(terms) : Set.<String>of())
                .stream()
                        .sorted()
                        .mapToDouble(months -> impliedDecay(file, terms, months))
                        .average()
                        .orElse(byCost);
        return Optional.of(new Ageing(
                Math.max(0, byCost + Math.clamp((byTerms - byCost) / 2, -MAX_TERM_EFFECT, MAX_TERM_EFFECT))));
    }

    /** The rate at which the mean rent of a term is its stated share of the index. */
    private static double impliedDecay(ConfigFile file, String terms, String name) {
        String key = terms + "." + ConfigUtil.quoteString(name);
        int months = name.matches("[0-9]{1,2}") ? Integer.parseInt(name) : 0;
        if (months < MIN_TERM_MONTHS || months > MAX_TERM_MONTHS) {
            throw file.wrong(key, "must be named by a term of 6 to 60 months, as in term-prices { 12 = 0.85 }");
        }
        double share = file.number(key, MIN_TERM_SHARE, 2, 1);
        double low = -1;
        double high = 2;
        for (int step = 0; step < BISECTIONS; step++) {
            double rate = (low + high) / 2;
            double exponent = rate * months / 12;
            if (-StrictMath.expm1(-exponent) / exponent > share) {
                low = rate;
            } else {
                high = rate;
            }
        }
        return low;
    }

    /** The calendar month of a day since 1970-01-01. */
    public static YearMonth monthOf(long day) {
        return YearMonth.from(LocalDate.ofEpochDay(day));
    }

    /** The years of ageing between a fixing's day and the middle of a month; 0 for a near month. */
    public static double years(int fixingDay, YearMonth month) {
        return Math.max(0, month.atDay(MIDDLE_DAY).toEpochDay() - fixingDay - FLAT_DAYS) / YEAR_DAYS;
    }

    /** A month's expected rent as a share of a day's fixing, in whole millionths. */
    public double share(int fixingDay, YearMonth month) {
        return (double) sharePpm(fixingDay, month) / PPM;
    }

    /** A month's expected rent after a day's fixing, in micros per unit, rounded half up. */
    public long priceMicros(long fixingMicros, int fixingDay, YearMonth month) {
        long sharePpm = sharePpm(fixingDay, month);
        return fixingMicros / PPM * sharePpm + Math.floorDiv(fixingMicros % PPM * sharePpm + PPM / 2, PPM);
    }

    private long sharePpm(int fixingDay, YearMonth month) {
        return Math.round(PPM * StrictMath.exp(-yearlyDecay * years(fixingDay, month)));
    }
}
