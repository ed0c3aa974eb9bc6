package org.calx.core.engine;

import java.util.function.IntConsumer;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarginPolicy;
import org.calx.model.RejectReason;

/**
 * Removes expired instruments from every table, so that their ids can be listed again ({@code docs/design/core.md}). A table that is indexed by instrument id
 * must be cleared here.
 */
final class Delisting {
    private static final int END = 0;

    private final Venue venue;
    private final Instruments instruments;

    /** By instrument id, the venue's last trade when the id was last freed. Trades up to it belong to an earlier instrument. */
    private final long[] freedAtTradeIds;

    private IntConsumer listingListener = id -> {};

    Delisting(Venue venue) {
        this.venue = venue;
        instruments = venue.instruments;
        freedAtTradeIds = new long[venue.limits.maxInstruments() + 1];
    }

    /** Removes the instrument and emits {@code instrumentRemoved}, or returns why not and changes nothing. */
    RejectReason remove(int instrumentId) {
        RejectReason reason = check(instrumentId);
        if (reason == RejectReason.NONE) {
            venue.house.giveUps.removeInstrument(instrumentId);
            venue.house.exercises.removeInstrument(instrumentId);
            venue.house.deliveries.removeInstrument(instrumentId);
            venue.house.finalFixings.removeInstrument(instrumentId);
            venue.dailySettlement.removeInstrument(instrumentId);
            venue.funding.removeInstrument(instrumentId);
            removeFromPolicy(instrumentId);
            instruments.remove(instrumentId);
            venue.trading.removeInstrument(instrumentId);
            freedAtTradeIds[instrumentId] = venue.trading.lastTradeId();
            venue.events.instrumentRemoved(instrumentId);
        }
        return reason;
    }

    /** The date must have changed since the expiry, so that no command for the old instrument is still on its way. */
    private RejectReason check(int instrumentId) {
        if (!instruments.exists(instrumentId)) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!instruments.isExpired(instrumentId)) {
            return RejectReason.INSTRUMENT_IN_USE;
        }
        if (venue.markets.businessDay(venue.marketOf(instrumentId)) <= instruments.settledDay(instrumentId)) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        boolean isInUse = hasDependents(instrumentId)
                || venue.house.deliveries.areOpenIn(instrumentId)
                || venue.stagedParameters.refersTo(instrumentId)
                || venue.trading.isDueIn(instrumentId);
        return isInUse ? RejectReason.INSTRUMENT_IN_USE : RejectReason.NONE;
    }

    private boolean hasDependents(int instrumentId) {
        for (int id = 1; id <= instruments.highestId(); id++) {
            InstrumentSpec other = instruments.spec(id);
            if (other != null) {
                for (int referencedId : other.referencedIds()) {
                    if (referencedId == instrumentId) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Nobody holds the instrument, so no margin changes. */
    private void removeFromPolicy(int instrumentId) {
        MarginPolicy policy = venue.products.policy(instruments.productId(instrumentId));
        if (policy.contract(instrumentId) != null) {
            MarginPolicy remaining = policy.without(instrumentId);
            venue.products.setPolicy(remaining);
            venue.events.marginPolicySet(remaining);
        }
    }

    /** Whether the trade was made before the instrument's id was last freed. */
    boolean isOfEarlierListing(long tradeId, int instrumentId) {
        return tradeId <= freedAtTradeIds[instrumentId];
    }

    /** Sets who is notified of each listing, which may fill a gap among the ids. */
    void onListing(IntConsumer listener) {
        listingListener = listener;
    }

    void noteListing(int instrumentId) {
        listingListener.accept(instrumentId);
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("removedInstruments");
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (freedAtTradeIds[id] != 0) {
                writer.writeInt(id);
                writer.writeLong(freedAtTradeIds[id]);
            }
        }
        writer.writeInt(END);
        venue.products.spreads().writeOptionsTo(writer);
    }

    /** Reads what was written; positions must not have been read yet. */
    void readFrom(SnapshotReader reader) {
        reader.section("removedInstruments");
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            freedAtTradeIds[id] = reader.readLong();
        }
        venue.products.spreads().readOptionsFrom(reader);
    }
}
