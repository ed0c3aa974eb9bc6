package org.calx.finance.deal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;

/** Reads a deal file. Every method throws {@link org.calx.app.UserError} naming the key that is wrong. */
public final class DealFile {
    private static final int DIGITS = 6;
    private static final long ONE = 1_000_000;
    private static final int MAX_MONTHS = 360;
    private static final double MAX_RENT = 10_000;

    private final ConfigFile file;

    public DealFile(Path path) {
        if (!Files.isRegularFile(path)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + path);
        }
        file = ConfigFile.read(path, Set.of("fleet", "loan", "hedge"));
    }

    /** The section {@code fleet}. */
    public Fleet fleet() {
        file.refuseUnknown(
                "fleet",
                Set.of(
                        "gpus",
                        "cost-per-gpu",
                        "rent",
                        "forward-curve",
                        "rent-decay",
                        "sold-share",
                        "running-cost",
                        "discount-rate",
                        "life-years",
                        "book-years",
                        "resale-shares",
                        "auction-share"));
        List<Double> curve = numbers("fleet.forward-curve", MAX_RENT);
        if (!curve.isEmpty() && file.has("fleet.rent")) {
            throw file.wrong("fleet.rent", "cannot be set together with forward-curve");
        }
        double rent = curve.isEmpty()
                ? decimal("fleet.rent", 1, (long) MAX_RENT * ONE).doubleValue()
                : curve.getFirst();
        List<Double> resale = numbers("fleet.resale-shares", 2);
        return new Fleet(
                file.whole("fleet.gpus", 1, 10_000_000),
                decimal("fleet.cost-per-gpu", ONE, 10_000_000 * ONE),
                new RentCurve(curve, rent, file.number("fleet.rent-decay", -1, 1, 0)),
                file.number("fleet.sold-share", 0.01, 1, 0.85),
                decimal("fleet.running-cost", 0, (long) MAX_RENT * ONE).doubleValue(),
                file.number("fleet.discount-rate", 0, 1, 0.12),
                file.whole("fleet.life-years", 1, 30, 4),
                file.whole("fleet.book-years", 1, 30, 6),
                resale.isEmpty() ? List.of(0.78, 0.60, 0.46, 0.35) : resale,
                file.number("fleet.auction-share", 0.01, 1, 0.65));
    }

    /** All sections. */
    public Deal deal() {
        Fleet fleet = fleet();
        file.refuseUnknown("loan", Set.of("advance", "rate", "months", "min-cover", "sizing-cover"));
        if (file.has("hedge")) {
            file.refuseUnknown("hedge", Set.of("lots-per-month", "margin-share"));
        }
        BigDecimal principal = fleet.costPerGpu()
                .multiply(BigDecimal.valueOf(fleet.gpus()))
                .multiply(decimal("loan.advance", ONE / 100, ONE))
                .setScale(2, RoundingMode.HALF_EVEN);
        Loan loan = new Loan(
                principal,
                decimal("loan.rate", 0, ONE),
                file.whole("loan.months", 1, MAX_MONTHS),
                file.number("loan.min-cover", 0.1, 10, 1.15),
                file.number("loan.sizing-cover", 0.1, 10, 1.2));
        if (loan.instalment().signum() == 0) {
            throw file.wrong("loan.advance", "gives an instalment of less than a cent");
        }
        return new Deal(
                fleet,
                loan,
                file.whole("hedge.lots-per-month", 0, 10_000_000, 0),
                file.number("hedge.margin-share", 0, 1, 0.15));
    }

    private BigDecimal decimal(String key, long minMicros, long maxMicros) {
        return BigDecimal.valueOf(file.decimal(key, DIGITS, minMicros, maxMicros), DIGITS);
    }

    private List<Double> numbers(String key, double max) {
        List<String> texts = file.texts(key);
        if (texts.size() > MAX_MONTHS || !texts.stream().allMatch(text -> isPositive(text, max))) {
            throw file.wrong(
                    key, "must be a list of at most " + MAX_MONTHS + " numbers above 0 and up to " + (long) max);
        }
        return texts.stream().map(Double::valueOf).toList();
    }

    private static boolean isPositive(String text, double max) {
        return text.matches("\\d{1,9}(\\.\\d{1,20})?")
                && Double.parseDouble(text) > 0
                && Double.parseDouble(text) <= max;
    }
}
