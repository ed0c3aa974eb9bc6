package org.calx.core.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.clearing.Transfers.Holder;
import org.calx.core.clearing.Transfers.Leg;
import org.calx.core.risk.PreTradeRisk;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Decimals;
import org.calx.model.MoveReason;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;

/**
 * Lots that one account has traded and another is to clear. They go at the giver's average entry price, which neither side chooses, and only
 * when the taker agrees. An order for several clients is allocated by a give-up to each.
 */
public final class GiveUps {
    private static final int MAX_OF_ACCOUNT = 256;

    private final ClearingTables tables;
    private final Members members;
    private final PreTradeRisk risk;
    private final IntPredicate isStopped;
    private final Map<Long, Offer> offers = new TreeMap<>();
    private final Map<Integer, List<Offer>> byGiver = new TreeMap<>();
    private long lastId;

    private record Offer(long id, int giverId, int takerId, Leg leg, int businessDay) {}

    public GiveUps(ClearingTables tables, Members members, PreTradeRisk risk, IntPredicate isStopped) {
        this.tables = tables;
        this.members = members;
        this.risk = risk;
        this.isStopped = isStopped;
    }

    /** The number of the last offer. */
    public long lastId() {
        return lastId;
    }

    /** Offers lots of a position for the rest of the business date, or says why not. */
    public RejectReason offer(int accountId, int instrumentId, long lots, int takerId) {
        if (lots < 1 || accountId == takerId) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (of(accountId).stream().filter(this::stands).count() >= MAX_OF_ACCOUNT) {
            return RejectReason.CAPACITY_REACHED;
        }
        RejectReason reason = tables.check(tables.accounts().exists(takerId) ? accountId : takerId, instrumentId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        Holder held = tables.transfers().holder(accountId, instrumentId);
        long signedLots = held.lots() < 0 ? -lots : lots;
        reason = checkSides(accountId, takerId, instrumentId, signedLots);
        if (reason == RejectReason.NONE) {
            of(accountId).stream().filter(old -> !stands(old)).toList().forEach(this::end);
            long priceMicros = Decimals.divideHalfUp(
                    Long.signum(held.lots()) * held.entryValueMicros(),
                    Math.abs(held.lots()) * tables.instruments().unitsPerLot(instrumentId));
            Offer offer = new Offer(
                    ++lastId,
                    accountId,
                    takerId,
                    new Leg(instrumentId, signedLots, priceMicros),
                    tables.businessDay(instrumentId));
            add(offer);
            tell(offer, true);
        }
        return reason;
    }

    private RejectReason checkSides(int giverId, int takerId, int instrumentId, long signedLots) {
        RejectReason reason = tables.standing().check(giverId);
        reason = reason == RejectReason.NONE ? tables.standing().check(takerId) : reason;
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (isStopped.test(giverId) || isStopped.test(takerId)) {
            return RejectReason.KILL_SWITCH;
        }
        if (members.isClientOf(giverId, takerId)) {
            return RejectReason.CLIENT_MONEY;
        }
        long heldLots = Long.signum(signedLots) * tables.clearing().positionLots(giverId, instrumentId);
        return heldLots < Math.abs(signedLots) ? RejectReason.POSITION_TOO_SMALL : RejectReason.NONE;
    }

    /** The taker accepts an offer, or either side does away with it. One that cannot be taken now stays. */
    public RejectReason answer(int accountId, long giveUpId, boolean accepted) {
        Offer offer = offers.get(giveUpId);
        if (offer == null || !stands(offer) || accountId != offer.takerId && (accepted || accountId != offer.giverId)) {
            return RejectReason.UNKNOWN_GIVE_UP;
        }
        RejectReason reason = accepted ? take(offer) : RejectReason.NONE;
        if (reason == RejectReason.NONE) {
            end(offer);
        }
        return reason;
    }

    private RejectReason take(Offer offer) {
        RejectReason reason = checkSides(offer.giverId, offer.takerId, offer.leg.instrumentId(), offer.leg.lots());
        if (reason == RejectReason.NONE) {
            reason = risk.checkTaken(offer.takerId, offer.leg);
        }
        if (reason == RejectReason.NONE) {
            reason = tables.transfers().check(offer.giverId, offer.leg.opposite());
        }
        if (reason == RejectReason.NONE) {
            tables.transfers().move(offer.giverId, offer.leg.opposite(), MoveReason.GIVE_UP);
            tables.transfers().move(offer.takerId, offer.leg, MoveReason.GIVE_UP, PositionEffect.OPEN);
        }
        return reason;
    }

    private boolean stands(Offer offer) {
        return tables.businessDay(offer.leg.instrumentId()) == offer.businessDay;
    }

    private List<Offer> of(int giverId) {
        return offers.isEmpty() ? List.of() : byGiver.getOrDefault(giverId, List.of());
    }

    private void add(Offer offer) {
        offers.put(offer.id, offer);
        byGiver.computeIfAbsent(offer.giverId, id -> new ArrayList<>()).add(offer);
    }

    private void end(Offer offer) {
        of(offer.giverId).remove(offer);
        offers.remove(offer.id);
        tell(offer, false);
    }

    private void tell(Offer offer, boolean isOpen) {
        tables.events()
                .giveUpChanged(
                        offer.id,
                        offer.giverId,
                        offer.takerId,
                        offer.leg.instrumentId(),
                        offer.leg.lots(),
                        offer.leg.priceMicros(),
                        offer.businessDay,
                        isOpen);
    }

    /** Tells what the account offers. @return how many events */
    public int tellOf(int accountId) {
        List<Offer> own = of(accountId);
        for (int i = 0; i < own.size(); i++) {
            tell(own.get(i), true);
        }
        return own.size();
    }

    /** Ends the offers in an instrument that is removed. */
    public void removeInstrument(int instrumentId) {
        offers.values().stream()
                .filter(offer -> offer.leg.instrumentId() == instrumentId)
                .toList()
                .forEach(this::end);
    }

    /** Writes the offers. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("giveUps");
        writer.writeLong(lastId);
        writer.writeInt(offers.size());
        for (Offer offer : offers.values()) {
            writer.writeLong(offer.id);
            writer.writeInt(offer.giverId);
            writer.writeInt(offer.takerId);
            writer.writeInt(offer.leg.instrumentId());
            writer.writeLong(offer.leg.lots());
            writer.writeLong(offer.leg.priceMicros());
            writer.writeInt(offer.businessDay);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("giveUps");
        lastId = reader.readLong();
        for (int left = reader.readInt(); left > 0; left--) {
            add(new Offer(
                    reader.readLong(),
                    reader.readInt(),
                    reader.readInt(),
                    new Leg(reader.readInt(), reader.readLong(), reader.readLong()),
                    reader.readInt()));
        }
    }

    /** Gives later give-ups higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        lastId = Math.max(lastId, id);
    }
}
