package org.calx.core.defaults;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.clearing.Transfers.Leg;
import org.calx.core.contract.NumericBounds;
import org.calx.core.reference.AccountRows;
import org.calx.core.risk.PreTradeRisk;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.MoveReason;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;

/** Standing offers to take what the book does not, from accounts that cannot cover their margin. */
public final class Backstops {

    private final ClearingTables tables;
    private final PreTradeRisk risk;
    private final IntPredicate isStopped;
    private final AccountRows<Offer> offers = new AccountRows<>();
    private final Consumer<Offer> teller = this::tell;

    private record Offer(int accountId, int productId, long lots, int discountBps) {}

    public Backstops(ClearingTables tables, PreTradeRisk risk, IntPredicate isStopped) {
        this.tables = tables;
        this.risk = risk;
        this.isStopped = isStopped;
    }

    /** Sets an account's offer in a product, or says why not. */
    public RejectReason set(int accountId, int productId, long lots, int discountBps) {
        boolean isPossible = NumericBounds.isWithin(lots, 0, NumericBounds.MAX_LOTS)
                && NumericBounds.isWithin(discountBps, 0, RiskRules.UNIT_BPS);
        RejectReason reason = isPossible ? tables.checkProduct(accountId, productId) : RejectReason.INVALID_PARAMETER;
        if (reason == RejectReason.NONE) {
            Offer offer = new Offer(accountId, productId, lots, discountBps);
            offers.put(accountId, productId, lots == 0 ? null : offer);
            tell(offer);
        }
        return reason;
    }

    /** Moves a position to those who ask least, each at its own price. Who cannot hold its part is passed over. */
    public RejectReason call(CallBackstops order) {
        return call(order, tables.instruments().prices().valuationMicros(order.instrumentId()));
    }

    /** The same with discounts on a given price, in micros per unit. */
    public RejectReason call(CallBackstops order, long priceMicros) {
        int id = order.instrumentId();
        int productId = tables.instruments().productId(id);
        List<Offer> cheapestFirst = offers.all().stream()
                .filter(offer -> offer.productId == productId && offer.discountBps <= order.discountBps())
                .filter(offer -> offer.accountId != order.accountId() && !isStopped.test(offer.accountId))
                .filter(offer -> !tables.standing().isInDefault(offer.accountId))
                .sorted(Comparator.comparingInt(Offer::discountBps))
                .toList();
        RejectReason reason = RejectReason.NO_BACKSTOP;
        for (Offer offer : cheapestFirst) {
            long lots = Math.clamp(tables.clearing().positionLots(order.accountId(), id), -offer.lots, offer.lots);
            long discountMicros = Math.abs(priceMicros) * offer.discountBps / RiskRules.UNIT_BPS;
            Leg leg = new Leg(
                    id,
                    lots,
                    tables.instruments().row(id).cappedMicros(priceMicros - Long.signum(lots) * discountMicros));
            if (lots != 0 && risk.checkTaken(offer.accountId, leg) == RejectReason.NONE) {
                tables.transfers().move(order.accountId(), leg.opposite(), MoveReason.BACKSTOP);
                tables.transfers().move(offer.accountId, leg, MoveReason.BACKSTOP, PositionEffect.OPEN);
                reason = set(offer.accountId, productId, offer.lots - Math.abs(lots), offer.discountBps);
            }
        }
        return reason;
    }

    private void tell(Offer offer) {
        tables.events().backstopSet(offer.accountId, offer.productId, offer.lots, offer.discountBps);
    }

    /** Tells an account's offers. @return how many events */
    public int tellOf(int accountId) {
        return offers.tell(accountId, teller);
    }

    /** Writes the offers. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("backstops");
        writer.writeInt(offers.all().size());
        for (Offer offer : offers.all()) {
            writer.writeInt(offer.accountId);
            writer.writeInt(offer.productId);
            writer.writeLong(offer.lots);
            writer.writeInt(offer.discountBps);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("backstops");
        for (int left = reader.readInt(); left > 0; left--) {
            Offer offer = new Offer(reader.readInt(), reader.readInt(), reader.readLong(), reader.readInt());
            offers.put(offer.accountId, offer.productId, offer);
        }
    }
}
