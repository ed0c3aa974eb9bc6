package org.calx.maker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.maker.Decision.Proposed;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.model.Decimals;
import org.calx.model.Side;

/**
 * Proposes the trade in one option that brings a product's gamma or vega back to half of its band: the cheapest for what it brings at the prices of
 * others, or without such prices the one of the fewest lots. Nothing is sent.
 */
final class Proposals {
    private static final long TOLD_EVERY_NS = 10_000_000_000L;

    /** An option with less than this share of the Greek of the strongest would take too many lots. */
    private static final double LEAST_SHARE = 0.25;

    private record Candidate(MonthValues month, int i, Side side, double ofLot) {
        long bestTicks() {
            return side == Side.BUY
                    ? month.option(i).askTicks()
                    : month.option(i).bidTicks();
        }

        double valueTicks() {
            return month.values().price(i) / month.tickSize();
        }

        double cost() {
            return bestTicks() == Month.NO_PRICE
                    ? Double.POSITIVE_INFINITY
                    : side.sign() * (bestTicks() - valueTicks()) * month.month().unitsPerLot() / ofLot;
        }

        Proposed of(Greek greek, double excess) {
            long ticks = bestTicks() == Month.NO_PRICE ? Math.round(valueTicks()) : bestTicks();
            Option option = month.option(i);
            String name = month.month().name(option) + "-" + Decimals.format(option.strikeMicros(), 6, 2)
                    + (option.isCall() ? "-C" : "-P");
            return new Proposed(
                    greek.word(),
                    side,
                    Math.max(1, Math.round(excess / ofLot)),
                    name,
                    Decimals.format(ticks * month.month().tickMicros(), 6, 2));
        }
    }

    private List<Proposed> standing = List.of();
    private List<Proposed> lastTold = List.of();
    private long nextNs = Long.MIN_VALUE;

    /** Takes the next picture. @param told takes new proposals, no more often than people read */
    void add(long timeNs, ChainValues chain, Tactics tactics, List<Decision> told) {
        List<Proposed> now = new ArrayList<>();
        for (List<MonthValues> product : chain.products()) {
            propose(product, Greek.GAMMA, tactics.gammaBand()).ifPresent(now::add);
            propose(product, Greek.VEGA, tactics.vegaBand()).ifPresent(now::add);
        }
        standing = List.copyOf(now);
        if (timeNs >= nextNs && !standing.equals(lastTold)) {
            standing.stream().filter(each -> !lastTold.contains(each)).forEach(told::add);
            lastTold = standing;
            nextNs = timeNs + TOLD_EVERY_NS;
        }
    }

    /** Those of the last picture. */
    List<Proposed> standing() {
        return standing;
    }

    private static Optional<Proposed> propose(List<MonthValues> product, Greek greek, double band) {
        double held = greek.held(product);
        if (band == 0 || Math.abs(held) <= band) {
            return Optional.empty();
        }
        List<Candidate> candidates = new ArrayList<>();
        for (MonthValues month : product) {
            for (int i = 0; i < month.size() && month.month().isOpen(); i++) {
                candidates.add(new Candidate(month, i, held > 0 ? Side.SELL : Side.BUY, greek.ofOption(month, i)));
            }
        }
        double strongest =
                candidates.stream().mapToDouble(Candidate::ofLot).max().orElse(0);
        return candidates.stream()
                .filter(each -> each.ofLot() > LEAST_SHARE * strongest)
                .min(Comparator.comparingDouble(Candidate::cost).thenComparingDouble(each -> -each.ofLot()))
                .map(best -> best.of(greek, Math.abs(held) - band / 2));
    }
}
