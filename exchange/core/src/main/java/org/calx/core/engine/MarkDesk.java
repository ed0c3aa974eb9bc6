package org.calx.core.engine;

import org.calx.core.contract.NumericBounds;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.internal.CurveState;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.WideMath;
import org.calx.model.CurvePrice;
import org.calx.model.Fixing;
import org.calx.model.InstrumentSpec;
import org.calx.model.PriceRule;
import org.calx.model.ProductClass;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;

/** Sets marks, which may trigger orders, and emits and saves their evidence. */
record MarkDesk(Venue venue) {
    private static final int END = 0;

    /** Sets a mark without evidence. After a curve mark it counts as an operator's price. */
    RejectReason set(int instrumentId, long markMicros, long nowNs) {
        RejectReason reason = venue.bounds.checkPrice(instrumentId, markMicros);
        reason = reason == RejectReason.NONE
                ? venue.clearing.margins().prices().checkMark(instrumentId, markMicros, true)
                : reason;
        if (reason == RejectReason.NONE) {
            apply(instrumentId, markMicros, nowNs);
            if (curve(instrumentId).exists()) {
                curve(instrumentId).approve(markMicros, venue.instruments.tickMicros(instrumentId));
                CurvePrice price = CurvePrice.of(markMicros, PriceRule.OPERATOR);
                explain(instrumentId, price, price);
            }
        }
        return reason;
    }

    /** Sets a curve mark. No band limits it, because it must follow any jump of the index. */
    RejectReason set(int instrumentId, CurvePrice mark, CurvePrice settlement, long nowNs) {
        RejectReason reason = check(instrumentId, mark);
        reason = reason == RejectReason.NONE ? check(instrumentId, settlement) : reason;
        if (reason == RejectReason.NONE) {
            apply(instrumentId, mark.priceMicros(), nowNs);
            explain(instrumentId, mark, settlement);
        }
        return reason;
    }

    private RejectReason check(int instrumentId, CurvePrice price) {
        RejectReason reason = venue.clearing.margins().prices().checkMark(instrumentId, price.priceMicros(), false);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        int unitsPerLot = venue.instruments.unitsPerLot(instrumentId);
        boolean isValid = price.rule() != null
                && price.status() != null
                && price.lots() >= 0
                && price.evidenceNs() >= 0
                && price.followedInstrumentId() >= 0
                && NumericBounds.isLotValue(price.referenceMicros(), unitsPerLot)
                && NumericBounds.isLotValue(price.proposedMicros(), unitsPerLot);
        return isValid ? venue.bounds.checkPrice(instrumentId, price.priceMicros()) : RejectReason.INVALID_PARAMETER;
    }

    private void apply(int instrumentId, long markMicros, long nowNs) {
        long previousMicros = venue.instruments.prices().valuationMicros(instrumentId);
        venue.clearing.margins().prices().applyMark(instrumentId, markMicros, nowNs);
        venue.house.backing.recountFollowers();
        venue.funding.noteMark(instrumentId, previousMicros);
        venue.trading.triggers().noteMark(instrumentId);
    }

    private void explain(int instrumentId, CurvePrice mark, CurvePrice settlement) {
        CurvePrice previous = curve(instrumentId).mark();
        curve(instrumentId).set(mark, settlement);
        venue.events.markExplained(instrumentId, mark, settlement);
        if (previous != null) {
            venue.funding.noteIndexMove(instrumentId, mark.referenceMicros() - previous.referenceMicros());
        }
        // This revalues every holder, so it waits for a move of the index.
        boolean hasIndexMoved = previous == null || previous.referenceMicros() != mark.referenceMicros();
        Instrument instrument = venue.instruments.row(instrumentId);
        if (hasIndexMoved
                && !instrument.isPremiumStyle()
                && instrument.product().stress().isOn()) {
            venue.clearing.variation().noteDebtors(instrumentId);
        }
    }

    /** Gives the product's futures the price that a new fixing implies, because the publisher may be down. */
    void outdate(int productId, long previousFixingMicros) {
        for (int id = 1; id <= venue.instruments.highestId(); id++) {
            Instrument each = venue.instruments.row(id);
            if (each.curve().exists() && each.productId() == productId && !each.isExpired() && !each.isPremiumStyle()) {
                long priceMicros = slopedMicros(id, previousFixingMicros);
                each.curve().outdate(priceMicros);
                venue.events.markOutdated(id, priceMicros);
            }
        }
    }

    /** A later month that stood below the index keeps its share of it, or each fixing would call the sellers of far months. */
    private long slopedMicros(int instrumentId, long previousFixingMicros) {
        InstrumentSpec future = venue.instruments.spec(instrumentId);
        Fixing latest = venue.instruments.row(instrumentId).product().lastFixing();
        CurveState curve = curve(instrumentId);
        long beforeMicros = curve.impliedMicros(curve.mark().referenceMicros());
        boolean isSloped = venue.protocol.has(ProtocolVersion.KEPT_PROMISES)
                && venue.products.spec(future.productId()).productClass() == ProductClass.COMPUTE
                && future.perpetual() == null
                && future.firstFixingDay() > latest.day()
                && latest.priceMicros() > 0
                && beforeMicros > 0
                && beforeMicros < previousFixingMicros;
        return isSloped
                ? WideMath.multiplyDivideUp(latest.priceMicros(), beforeMicros, previousFixingMicros)
                : impliedMicros(future, latest);
    }

    private long impliedMicros(InstrumentSpec future, Fixing latest) {
        int first = future.firstFixingDay();
        int last = Math.min(future.lastFixingDay(), latest.day());
        int fixedDays = future.perpetual() == null ? venue.fixings.count(latest.productId(), first, last) : 0;
        if (fixedDays == 0) {
            return latest.priceMicros();
        }
        int openDays = future.lastFixingDay() - last;
        return (venue.fixings.sumMicros(latest.productId(), first, last) + openDays * latest.priceMicros())
                / (fixedDays + openDays);
    }

    private CurveState curve(int instrumentId) {
        return venue.instruments.row(instrumentId).curve();
    }

    /** Emits an instrument's rows of a state image, and returns how many. */
    int writeImage(int instrumentId) {
        CurveState curve = curve(instrumentId);
        if (!curve.exists() || venue.instruments.isExpired(instrumentId)) {
            return 0;
        }
        venue.events.markExplained(instrumentId, curve.mark(), curve.nextSettlement());
        int rows = 1;
        if (curve.isOutdated()) {
            venue.events.markOutdated(instrumentId, curve.impliedMicros(0));
            rows++;
        }
        if (curve.lastSettlement() == null) {
            return rows;
        }
        venue.events.settlementExplained(
                instrumentId, venue.instruments.settledDay(instrumentId), curve.lastSettlement());
        return rows + 1;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("curveMarks");
        for (int id = 1; id <= venue.instruments.highestId(); id++) {
            if (curve(id).exists()) {
                writer.writeInt(id);
                curve(id).writeTo(writer);
            }
        }
        writer.writeInt(END);
    }

    void readFrom(SnapshotReader reader) {
        reader.section("curveMarks");
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            curve(id).readFrom(reader);
        }
    }
}
