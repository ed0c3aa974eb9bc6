package org.calx.index.internal.evidence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the rentals of one day, index and term do to the fixing. The constants belong to {@code calx-3} and never change.
 *
 * @param buyers parties with enough hours to count towards the floor
 * @param providers counted like the buyers
 * @param meanMicros the mean price by volume, with no cap
 * @param quotedMicros the fixing without rentals
 * @param weight the rentals' share of the fixing; 0 below a floor
 * @param shift what they add to the fixing, as a share of it
 */
record RentalDay(
        double gpuHours, long buyers, long providers, long meanMicros, long quotedMicros, double weight, double shift) {
    private static final int MIN_GPU_HOURS = 500;
    private static final int MIN_PARTIES = 3;
    private static final int MIN_PARTY_GPU_HOURS = 24;
    /** A month of such days has more hours than the default position limit, so mispricing real rentals loses more than a position gains. */
    private static final double FULL_WEIGHT_GPU_HOURS = 400_000;

    private static final double MAX_PARTY_WEIGHT = 0.02;
    private static final double MAX_WEIGHT = 0.10;
    private static final double MAX_PREMIUM = 0.05;
    /** Accounts are free, so unchecked ones must not gain a lot's default fees: 730 hours make this 0.73, against 1.15. */
    private static final double MAX_UNAPPROVED_MICROS = 1_000;

    private static final double REVIEW_PREMIUM = 0.10;
    private static final double REVIEW_SHIFT = 0.001;

    /** Weighs at least one rental. Unless they are eligible, they are only summarised. */
    static RentalDay of(List<RentalRow> rentals, long quotedMicros, boolean isEligible) {
        RentalDay all = weigh(rentals, quotedMicros, isEligible);
        RentalDay approved = weigh(rentals.stream().filter(RentalRow::approved).toList(), quotedMicros, isEligible);
        // Capping the difference also covers what the others do by meeting a floor or by filling a cap.
        double addedShift = all.shift - approved.shift;
        double share = Math.min(1, MAX_UNAPPROVED_MICROS / Math.abs(addedShift * quotedMicros));
        return new RentalDay(
                all.gpuHours,
                all.buyers,
                all.providers,
                all.meanMicros,
                quotedMicros,
                approved.weight + share * (all.weight - approved.weight),
                approved.shift + share * addedShift);
    }

    private static RentalDay weigh(List<RentalRow> rentals, long quotedMicros, boolean isEligible) {
        Map<String, Double> bought = hoursBy(rentals, RentalRow::buyer);
        Map<String, Double> sold = hoursBy(rentals, RentalRow::provider);
        Map<String, Double> traded = new HashMap<>(bought);
        sold.forEach((party, hours) -> traded.merge(party, hours, Double::sum));
        double gpuHours = 0;
        double valueMicros = 0;
        double weight = 0;
        double shift = 0;
        for (RentalRow rental : rentals) {
            double partyHours = Math.max(traded.get(rental.buyer()), traded.get(rental.provider()));
            double ownWeight = rental.gpuHours() * Math.min(1 / FULL_WEIGHT_GPU_HOURS, MAX_PARTY_WEIGHT / partyHours);
            gpuHours += rental.gpuHours();
            valueMicros += rental.gpuHours() * rental.priceMicros();
            weight += ownWeight;
            shift +=
                    ownWeight * Math.clamp((double) rental.priceMicros() / quotedMicros - 1, -MAX_PREMIUM, MAX_PREMIUM);
        }
        long buyers = countParties(bought);
        long providers = countParties(sold);
        boolean counts = isEligible && gpuHours >= MIN_GPU_HOURS && Math.min(buyers, providers) >= MIN_PARTIES;
        double scale = counts ? Math.min(1, MAX_WEIGHT / weight) : 0;
        return new RentalDay(
                gpuHours,
                buyers,
                providers,
                Math.round(valueMicros / gpuHours),
                quotedMicros,
                weight * scale,
                shift * scale);
    }

    private static Map<String, Double> hoursBy(List<RentalRow> rentals, Function<RentalRow, String> party) {
        return rentals.stream().collect(Collectors.toMap(party, RentalRow::gpuHours, Double::sum));
    }

    private static long countParties(Map<String, Double> hoursByParty) {
        return hoursByParty.values().stream()
                .filter(hours -> hours >= MIN_PARTY_GPU_HOURS)
                .count();
    }

    /** A price with the shift, rounded half up. */
    long shifted(long micros) {
        return Math.round(micros * (1 + shift));
    }

    /** The second test finds large volume that is priced just inside the first. */
    boolean diverges() {
        return Math.abs(meanMicros - quotedMicros) > REVIEW_PREMIUM * quotedMicros || Math.abs(shift) > REVIEW_SHIFT;
    }
}
