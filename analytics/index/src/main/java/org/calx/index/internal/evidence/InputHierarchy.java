package org.calx.index.internal.evidence;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.calx.index.check.SeriesFigure;
import org.calx.index.input.Observation;
import org.calx.index.internal.evidence.RecentDeals.Deal;
import org.calx.index.internal.evidence.RecentDeals.Voter;
import org.calx.index.methodology.Fixing;

/** One index under {@code calx-4}: trades take their weight first, firm offers take theirs from the rest, and quotes keep what is left. */
final class InputHierarchy {
    private static final int TRADE_DAYS = 7;
    private static final double MAJORITY = 0.5;

    /** The source of the venue's own trades in futures, on which no contract may settle. */
    private static final String OWN_TRADES = "calx";

    /** A fixing, and what it rests on. */
    record Weighed(Fixing fixing, FixingEvidence.Weights weights) {}

    private final RecentDeals trades = new RecentDeals(TRADE_DAYS);
    private final RecentDeals offers = new RecentDeals(1);
    private final LocalDate frozenAfter;
    private double tradeVotes;
    private long tradedMicros;
    private double offerVotes;

    /** The prices of trades and of firm offers over the quotes, on the last day with enough votes. */
    private double tradeFactor = 1;

    private double offerFactor = 1;

    /**
     * Starts without deals.
     *
     * @param frozenAfter the last day on which weights follow the votes
     */
    InputHierarchy(LocalDate frozenAfter) {
        this.frozenAfter = frozenAfter;
    }

    /** Weighs the index's on-demand figures and its rentals of the next day. */
    Weighed weigh(Fixing quoted, List<SeriesFigure> figures, List<RentalRow> rentals) {
        add(quoted, figures, rentals);
        Votes traded = trades.votesOn(quoted.epochDay());
        Votes offered = offers.votesOn(quoted.epochDay());
        follow(quoted, traded, offered);
        double tradeWeight = Votes.weight(tradeVotes);
        double offerWeight = (1 - tradeWeight) * Votes.weight(offerVotes);
        double factor = 1 + tradeWeight * (tradeFactor - 1) + offerWeight * (offerFactor - 1);
        boolean isQuoted = tradeWeight + offerWeight < MAJORITY || traded.count() + offered.count() == 0;
        Fixing.Status firmStatus = tradeWeight < offerWeight ? Fixing.Status.EXECUTABLE : Fixing.Status.TRADES;
        long costGpuHours = cheaper(costGpuHours(traded, tradeWeight), costGpuHours(offered, offerWeight));
        return new Weighed(
                new Fixing(
                        quoted.epochDay(),
                        quoted.index(),
                        Math.round(quoted.valueMicros() * factor),
                        isQuoted ? quoted.contributors() : Math.max(traded.sellers(), offered.sellers()),
                        Math.round(quoted.lowMicros() * factor),
                        Math.round(quoted.highMicros() * factor),
                        isQuoted ? quoted.status() : firmStatus,
                        quoted.generated()),
                new FixingEvidence.Weights(
                        traded.count(), tradeWeight == 0 ? 0 : tradedMicros, tradeWeight, offerWeight, costGpuHours));
    }

    /** Under frozen weights, a level with too few votes keeps its last spread to the quotes. */
    private void follow(Fixing quoted, Votes traded, Votes offered) {
        boolean isFrozen = quoted.epochDay() > frozenAfter.toEpochDay();
        if (isFrozen && Votes.weight(traded.count()) == 0) {
            tradedMicros = Math.round(tradeFactor * quoted.valueMicros());
        } else {
            tradedMicros = traded.medianMicros(Votes.weight(tradeVotes) == 0 ? quoted.valueMicros() : tradedMicros);
            tradeFactor = (double) tradedMicros / quoted.valueMicros();
        }
        if (!isFrozen || Votes.weight(offered.count()) > 0) {
            offerFactor = (double) offered.medianMicros(quoted.valueMicros()) / quoted.valueMicros();
        }
        if (!isFrozen) {
            tradeVotes = traded.countAfter(tradeVotes);
            offerVotes = offered.count();
        }
    }

    /** Weighs the rentals of a day's peak hours. The fixing of all hours keeps the rest, with its own inputs and its cost of being moved. */
    Weighed weighPeak(String index, Weighed allHours, List<RentalRow> rentals) {
        Fixing base = allHours.fixing;
        Weighed peak = weigh(
                new Fixing(
                        base.epochDay(),
                        index,
                        base.valueMicros(),
                        base.contributors(),
                        base.lowMicros(),
                        base.highMicros(),
                        base.status(),
                        base.generated()),
                List.of(),
                rentals);
        FixingEvidence.Weights own = peak.weights;
        double rest = 1 - own.trades();
        return new Weighed(
                peak.fixing,
                new FixingEvidence.Weights(
                        own.tradeVotes(),
                        own.tradedMicros(),
                        own.trades() + rest * allHours.weights.trades(),
                        rest * allHours.weights.offers(),
                        cheaper(
                                own.costGpuHours(),
                                rest == 0 ? 0 : Math.round(allHours.weights.costGpuHours() / rest))));
    }

    /** The lower of two costs, where 0 stands for an input without weight. */
    private static long cheaper(long gpuHours, long otherGpuHours) {
        return Stream.of(gpuHours, otherGpuHours)
                .filter(hours -> hours > 0)
                .min(Long::compare)
                .orElse(0L);
    }

    private static long costGpuHours(Votes votes, double weight) {
        return weight == 0 ? 0 : Math.max(1, Math.round(votes.decidingGpuHours() / weight));
    }

    /** Nothing settles on a generated fixing, so simulated deals stay out of a real one. */
    private void add(Fixing quoted, List<SeriesFigure> figures, List<RentalRow> rentals) {
        for (RentalRow rental : rentals) {
            if (rental.approved()
                    && RentalRow.ON_DEMAND.equals(rental.term())
                    && (quoted.generated() || !rental.generated())) {
                trades.add(new Deal(
                        quoted.epochDay(),
                        Voter.BUYER,
                        rental.buyer(),
                        rental.provider(),
                        rental.priceMicros(),
                        rental.gpuHours()));
            }
        }
        for (SeriesFigure figure : figures) {
            if (figure.key().kind() != Observation.Kind.LIST
                    && figure.gpuHoursMicros() > 0
                    && !OWN_TRADES.equals(figure.key().source())
                    && (quoted.generated() || !figure.generated())) {
                boolean isTrade = figure.key().kind() == Observation.Kind.TRADE;
                (isTrade ? trades : offers)
                        .add(new Deal(
                                quoted.epochDay(),
                                isTrade ? Voter.CONTRIBUTOR : Voter.OFFERER,
                                figure.group(),
                                figure.group(),
                                figure.priceMicros(),
                                figure.gpuHoursMicros() / 1e6));
            }
        }
    }
}
