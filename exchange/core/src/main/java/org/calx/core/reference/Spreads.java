package org.calx.core.reference;

import org.calx.model.LegPrices;
import org.calx.model.RejectReason;
import org.calx.model.SpreadTerms;

/**
 * Which instruments are spreads, between which legs, and the price of the second leg by which their orders are reserved: of an order at a
 * price of 3 ticks the first leg counts as one at 3 ticks above it. It moves with the second leg's daily settlement alone.
 */
public final class Spreads {
    /** Spreads that an instrument may be a leg of: so many an order in it can trade through. */
    public static final int MAX_OF_LEG = 8;

    private final int[] firstLegs;
    private final int[] secondLegs;
    private final int[] firstLots;
    private final int[] secondLots;
    private final LegPrices[] prices;
    private final long[] referenceTicks;
    private final int[][] ofLegs;
    private final int[] counts;
    private final boolean[] involved;
    private boolean any;

    Spreads(int maxInstruments) {
        firstLegs = new int[maxInstruments + 1];
        secondLegs = new int[maxInstruments + 1];
        firstLots = new int[maxInstruments + 1];
        secondLots = new int[maxInstruments + 1];
        prices = new LegPrices[maxInstruments + 1];
        referenceTicks = new long[maxInstruments + 1];
        ofLegs = new int[maxInstruments + 1][];
        counts = new int[maxInstruments + 1];
        involved = new boolean[maxInstruments + 1];
    }

    /** Why there can be no more of these legs, or {@link RejectReason#NONE}. */
    RejectReason check(SpreadTerms terms) {
        for (int i = 0; i < counts[terms.firstLegId()]; i++) {
            int other = ofLegs[terms.firstLegId()][i];
            if (firstLegs[other] == terms.secondLegId() || secondLegs[other] == terms.secondLegId()) {
                return RejectReason.ALREADY_DEFINED;
            }
        }
        boolean isFull = counts[terms.firstLegId()] == MAX_OF_LEG || counts[terms.secondLegId()] == MAX_OF_LEG;
        return isFull ? RejectReason.CAPACITY_REACHED : RejectReason.NONE;
    }

    void add(int spreadId, SpreadTerms terms, LegPrices legPrices) {
        firstLots[spreadId] = terms.firstLots();
        secondLots[spreadId] = terms.secondLots();
        prices[spreadId] = legPrices;
        firstLegs[spreadId] = terms.firstLegId();
        secondLegs[spreadId] = terms.secondLegId();
        add(terms.firstLegId(), spreadId);
        add(terms.secondLegId(), spreadId);
        involved[spreadId] = true;
        any = true;
    }

    /** Keeps a leg's spreads in the order of their ids, which is that of their priority. */
    private void add(int legId, int spreadId) {
        if (ofLegs[legId] == null) {
            ofLegs[legId] = new int[MAX_OF_LEG];
        }
        int at = counts[legId]++;
        for (; at > 0 && ofLegs[legId][at - 1] > spreadId; at--) {
            ofLegs[legId][at] = ofLegs[legId][at - 1];
        }
        ofLegs[legId][at] = spreadId;
        involved[legId] = true;
    }

    /** A spread has expired: its legs trade without it. */
    void end(int spreadId) {
        remove(firstLegs[spreadId], spreadId);
        remove(secondLegs[spreadId], spreadId);
    }

    /** Frees the id of an expired instrument. */
    void remove(int instrumentId) {
        firstLegs[instrumentId] = 0;
        secondLegs[instrumentId] = 0;
        firstLots[instrumentId] = 0;
        secondLots[instrumentId] = 0;
        prices[instrumentId] = null;
        referenceTicks[instrumentId] = 0;
        involved[instrumentId] = false;
    }

    private void remove(int legId, int spreadId) {
        int kept = 0;
        for (int i = 0; i < counts[legId]; i++) {
            if (ofLegs[legId][i] != spreadId) {
                ofLegs[legId][kept++] = ofLegs[legId][i];
            }
        }
        counts[legId] = kept;
        involved[legId] = kept != 0;
    }

    /** One above the highest id that an instrument can have. */
    public int capacity() {
        return counts.length;
    }

    /** Whether the instrument is a spread. */
    public boolean isSpread(int instrumentId) {
        return firstLegs[instrumentId] != 0;
    }

    /** Whether it is a spread or a leg of one that is live. */
    public boolean isInvolved(int instrumentId) {
        return involved[instrumentId];
    }

    /** Whether there has ever been one. */
    public boolean areAny() {
        return any;
    }

    /** How many live spreads an instrument is a leg of. */
    public int count(int legId) {
        return counts[legId];
    }

    /** One of them, from 0, in the order of their ids. */
    public int ofLeg(int legId, int index) {
        return ofLegs[legId][index];
    }

    /** Whether the instrument is one of a spread's legs. */
    public boolean hasLeg(int spreadId, int instrumentId) {
        return firstLegs[spreadId] == instrumentId || secondLegs[spreadId] == instrumentId;
    }

    /** What a spread's buyer buys. */
    public int firstLeg(int spreadId) {
        return firstLegs[spreadId];
    }

    /** What a spread's buyer sells. */
    public int secondLeg(int spreadId) {
        return secondLegs[spreadId];
    }

    /** Whether it is a lot of one leg for a lot of the other, so that orders in these trade with those in it. */
    public boolean isLotForLot(int spreadId) {
        return firstLots[spreadId] == 1 && secondLots[spreadId] == 1;
    }

    /** Lots of a leg in so many of the spread. */
    public long legLots(int spreadId, int legId, long lots) {
        return lots * (legId == firstLegs[spreadId] ? firstLots[spreadId] : secondLots[spreadId]);
    }

    /** How the prices of its legs compare. */
    public LegPrices prices(int spreadId) {
        return prices[spreadId];
    }

    /** The price at which a leg of an order in the spread is reserved, in the leg's ticks. */
    public long reservedTicks(int spreadId, int legId, long priceTicks) {
        long counted = referenceTicks[spreadId];
        return legId == firstLegs[spreadId] ? priceTicks + counted : prices[spreadId].secondTicks(counted);
    }

    /** Sets what is counted of the second leg's price there, in ticks of the spread. The spread's orders must be reserved anew. */
    public void setReference(int spreadId, long ticks) {
        referenceTicks[spreadId] = ticks;
    }
}
