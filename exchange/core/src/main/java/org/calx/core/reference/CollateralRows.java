package org.calx.core.reference;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.CollateralOrder;
import org.calx.model.CollateralOrder.BookLostPayout;
import org.calx.model.CollateralOrder.DepositCollateral;
import org.calx.model.CollateralOrder.RaiseAllowance;
import org.calx.model.CollateralOrder.SetCollateralExclusion;
import org.calx.model.CollateralOrder.SetCollateralKind;
import org.calx.model.CollateralOrder.SetCollateralPrice;
import org.calx.model.CollateralOrder.SetContractHedge;
import org.calx.model.CollateralOrder.SetGuarantee;
import org.calx.model.CollateralOrder.SetStressCall;
import org.calx.model.CollateralOrder.WithdrawCollateral;
import org.calx.model.Currency;

/** Kinds of collateral, and orders about it, in snapshots. */
public final class CollateralRows {
    private static final int KIND = 1;
    private static final int EXCLUSION = 2;
    private static final int PRICE = 3;
    private static final int DEPOSIT = 4;
    private static final int WITHDRAWAL = 5;
    private static final int GUARANTEE = 6;
    private static final int CONTRACT_HEDGE = 7;
    private static final int STRESS_CALL = 8;
    private static final int ALLOWANCE = 9;
    private static final int LOST_PAYOUT = 10;

    private CollateralRows() {}

    /** Writes what an operator orders: a number of what it is, then the fields. */
    public static void writeOrder(SnapshotWriter writer, CollateralOrder order) {
        switch (order) {
            case SetCollateralKind c -> {
                writer.writeInt(KIND);
                write(writer, c);
            }
            case SetCollateralExclusion c -> {
                writer.writeInt(EXCLUSION);
                writer.writeInt(c.kindId());
                writer.writeInt(c.productId());
                writer.writeInt(c.excluded() ? 1 : 0);
            }
            case SetCollateralPrice c -> {
                writer.writeInt(PRICE);
                writer.writeInt(c.kindId());
                writer.writeLong(c.priceMicros());
            }
            case SetGuarantee c -> {
                writer.writeInt(GUARANTEE);
                writer.writeInt(c.accountId());
                writer.writeInt(c.guarantorId());
                writer.writeInt(c.currency().ordinal());
                writer.writeLong(c.amountMicros());
            }
            case SetContractHedge c -> {
                write(writer, CONTRACT_HEDGE, c.accountId(), c.productId(), c.contractId());
                writer.writeInt(c.firstDay());
                writer.writeInt(c.lastDay());
                writer.writeLong(c.dailyUnits());
                writer.writeLong(c.gainMicros());
                writer.writeLong(c.securityMicros());
                writer.writeLong(c.fixingMicros());
            }
            case BookLostPayout c -> {
                write(writer, LOST_PAYOUT, c.accountId(), c.currency().ordinal(), c.amountMicros());
                writer.writeLong(c.withdrawalId());
            }
            case RaiseAllowance c -> {
                writer.writeInt(ALLOWANCE);
                writer.writeInt(c.accountId());
                writer.writeInt(c.agentSenderId());
                writer.writeInt(c.currency().ordinal());
                writer.writeLong(c.amountMicros());
            }
            case SetStressCall c ->
                write(writer, STRESS_CALL, c.accountId(), c.currency().ordinal(), c.called() ? 1 : 0);
            case DepositCollateral c -> write(writer, DEPOSIT, c.accountId(), c.kindId(), c.faceMicros());
            case WithdrawCollateral c -> write(writer, WITHDRAWAL, c.accountId(), c.kindId(), c.faceMicros());
        }
    }

    private static void write(SnapshotWriter writer, int order, int accountId, int kindId, long faceMicros) {
        writer.writeInt(order);
        writer.writeInt(accountId);
        writer.writeInt(kindId);
        writer.writeLong(faceMicros);
    }

    /** Reads it. */
    public static CollateralOrder readOrder(SnapshotReader reader) {
        int order = reader.readInt();
        return switch (order) {
            case KIND -> read(reader);
            case GUARANTEE ->
                new SetGuarantee(reader.readInt(), reader.readInt(), Currency.of(reader.readInt()), reader.readLong());
            case CONTRACT_HEDGE ->
                new SetContractHedge(
                        reader.readInt(),
                        reader.readInt(),
                        reader.readLong(),
                        reader.readInt(),
                        reader.readInt(),
                        reader.readLong(),
                        reader.readLong(),
                        reader.readLong(),
                        reader.readLong());
            case LOST_PAYOUT ->
                new BookLostPayout(
                        reader.readInt(), Currency.of(reader.readInt()), reader.readLong(), reader.readLong());
            case ALLOWANCE ->
                new RaiseAllowance(
                        reader.readInt(), reader.readInt(), Currency.of(reader.readInt()), reader.readLong());
            case STRESS_CALL ->
                new SetStressCall(reader.readInt(), Currency.of(reader.readInt()), reader.readLong() != 0);
            case EXCLUSION -> new SetCollateralExclusion(reader.readInt(), reader.readInt(), reader.readInt() != 0);
            case PRICE -> new SetCollateralPrice(reader.readInt(), reader.readLong());
            case DEPOSIT -> new DepositCollateral(reader.readInt(), reader.readInt(), reader.readLong());
            case WITHDRAWAL -> new WithdrawCollateral(reader.readInt(), reader.readInt(), reader.readLong());
            default -> throw new IllegalStateException("snapshot: an order about collateral of unknown kind " + order);
        };
    }

    /** Writes a kind's terms. */
    public static void write(SnapshotWriter writer, SetCollateralKind terms) {
        writer.writeInt(terms.kindId());
        writer.writeInt(terms.asset().ordinal());
        writer.writeInt(terms.isCash() ? 1 : 0);
        writer.writeInt(terms.covers().ordinal());
        writer.writeInt(terms.haircutBps());
        writer.writeInt(terms.maxShareBps());
        writer.writeLong(terms.maxPriceAgeNs());
        writer.writeText(terms.name());
    }

    /** Reads them. */
    public static SetCollateralKind read(SnapshotReader reader) {
        return new SetCollateralKind(
                reader.readInt(),
                Currency.of(reader.readInt()),
                reader.readInt() != 0,
                Currency.of(reader.readInt()),
                reader.readInt(),
                reader.readInt(),
                reader.readLong(),
                reader.readText());
    }
}
