package org.calx.maker;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.calx.maker.Picture.Owed;
import org.calx.model.Side;

/** A month whose options are quoted: what they are worth, and the own quotes that stand. */
final class QuotedMonth {
    final MonthValues values;
    final QuotedSide bids;
    final QuotedSide asks;

    /** Distance of each option's bid from its value, for a vega of 1. */
    final double[] bidTicksPerVega;

    /** And that of its offer. */
    final double[] askTicksPerVega;

    /** Numbers of the options in which quotes are owed, no further apart than {@link #mostTicks}. */
    final int[] owedOptions;

    /** Added to the distance of bids for adverse selection. */
    final double bidAdverseTicks;

    /** And to that of offers. */
    final double askAdverseTicks;

    /** Of its first option among the {@link QuoteRows}. */
    int firstRow;

    /** Factor of each option's distance besides the month's {@link #widening}. */
    final double[] ownWidening;

    private final int[] instrumentIds;
    private final Owed[] owed;
    private final long[] owedLots;
    private final long[] lots;
    private double widening = 1;
    private boolean isFlattening;

    /** As a picture has it. */
    QuotedMonth(MonthValues values, MakerSettings settings, Markouts markouts) {
        this.values = values;
        long quoteLots = settings.lots();
        double weight = settings.tactics().adverse().weight();
        bidAdverseTicks = weight * markouts.lossTicks(values.month().instrumentId(), Side.BUY, quoteLots);
        askAdverseTicks = weight * markouts.lossTicks(values.month().instrumentId(), Side.SELL, quoteLots);
        bids = new QuotedSide(Side.BUY, values.month().options(), settings.mostHeldLots());
        asks = new QuotedSide(Side.SELL, values.month().options(), settings.mostHeldLots());
        lots = new long[values.size()];
        ownWidening = new double[lots.length];
        Arrays.fill(ownWidening, 1);
        instrumentIds = new int[values.size()];
        owed = new Owed[instrumentIds.length];
        owedLots = new long[instrumentIds.length];
        bidTicksPerVega = new double[instrumentIds.length];
        askTicksPerVega = new double[instrumentIds.length];
        for (int i = 0; i < instrumentIds.length; i++) {
            instrumentIds[i] = values.option(i).instrumentId();
            owed[i] = values.option(i).owed();
            owedLots[i] = owed[i].lots();
            if (!values.isFitted(i)) {
                bids.stop(i);
                asks.stop(i);
            }
            lots[i] = Math.max(
                    owedLots[i],
                    settings.tactics().ladder().lots(values.values().delta(i), quoteLots));
        }
        owedOptions = IntStream.range(0, owedLots.length)
                .filter(i -> owedLots[i] != 0)
                .toArray();
    }

    /** Sets how far an option's quotes stand from its value, volatility points before {@link #widening}, which must be known by now. */
    void setPoints(int i, double bidPoints, double askPoints) {
        bidTicksPerVega[i] = widening * bidPoints / 100 / values.tickSize();
        askTicksPerVega[i] = widening * askPoints / 100 / values.tickSize();
    }

    /** Sets the same distances for all options, by the month's vega alone. */
    void leanAlone(MakerSettings settings) {
        double heldQuotes = values.heldQuotes(settings.lots());
        double bidPoints = settings.inventory().bid(heldQuotes);
        double askPoints = settings.inventory().ask(heldQuotes);
        for (int i = 0; i < lots.length; i++) {
            setPoints(i, bidPoints, askPoints);
        }
    }

    /** Settles the lots of all quotes, after the last restraint. */
    void size() {
        bids.size(lots);
        asks.size(lots);
    }

    /** Makes quotes wider and smaller by factors, as far as duties allow. */
    void scale(double widen, double size) {
        widening *= widen;
        for (int i = 0; i < lots.length; i++) {
            lots[i] = Math.max(owedLots[i], Math.round(lots[i] * size));
        }
    }

    /** Leaves what an action leaves, whatever is owed. */
    void restrain(Limit.Action action) {
        bids.restrain(action);
        asks.restrain(action);
        isFlattening |= action == Limit.Action.FLATTEN;
    }

    /** {@link #scale} and {@link #restrain} for one option, without closing it. */
    void plan(int i, PlannedEvent event) {
        ownWidening[i] *= event.widen();
        lots[i] = Math.max(values.option(i).owed().lots(), Math.round(lots[i] * event.size()));
        bids.restrain(i, event.action());
        asks.restrain(i, event.action());
    }

    /** Stops the side of each option that would take a Greek further from 0; both where that cannot be computed. */
    void stopAdding(Sensitivity greek, double held) {
        for (int i = 0; i < lots.length; i++) {
            double added = Math.signum(held) * greek.ofOption(values, i);
            if (!(added <= 0)) {
                bids.stop(i);
            }
            if (!(added >= 0)) {
                asks.stop(i);
            }
        }
    }

    /** Whether its positions are to be closed. */
    boolean isFlattening() {
        return isFlattening;
    }

    /** Factor of the distance from the value. */
    double widening() {
        return widening;
    }

    /** Of a quote that nothing restrains. */
    long lots(int i) {
        return lots[i];
    }

    int instrumentId(int i) {
        return instrumentIds[i];
    }

    /** Lots that are owed on both sides, 0 for none. */
    long owedLots(int i) {
        return owedLots[i];
    }

    long mostTicks(int i, long bidTicks) {
        return owed[i].mostTicks(bidTicks);
    }
}
