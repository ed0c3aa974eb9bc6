package org.calx.core.reference;

import java.util.Collection;
import java.util.function.Consumer;
import org.calx.core.contract.InstrumentRow;
import org.calx.core.contract.PayoffRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder;
import org.calx.model.ClearingOrder.ApproveFinalSettlement;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.model.ClearingOrder.EndDelivery;
import org.calx.model.ClearingOrder.ExchangeForPhysical;
import org.calx.model.ClearingOrder.FinishDayStep;
import org.calx.model.ClearingOrder.ForceReduction;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.ListFutureOption;
import org.calx.model.ClearingOrder.ListPayoff;
import org.calx.model.ClearingOrder.MeterDelivery;
import org.calx.model.ClearingOrder.MeterDeliveryHours;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.ClearingOrder.RemoveInstrument;
import org.calx.model.ClearingOrder.SetHedger;
import org.calx.model.ClearingOrder.SetHolidays;
import org.calx.model.ClearingOrder.SetPaymentTerm;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.ClearingOrder.SetSettlementPrice;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.ClearingOrder.StagePayoffCode;
import org.calx.model.ClearingOrder.StepInterest;
import org.calx.model.ClearingOrder.StepSettlement;
import org.calx.model.ClearingOrder.TearUp;
import org.calx.model.ClearingOrder.WaiveDayStep;
import org.calx.model.Currency;
import org.calx.model.DayEndStep;
import org.calx.model.DefaultOrder.DeclareDefault;
import org.calx.model.DefaultOrder.SettleDefault;
import org.calx.model.ExerciseStyle;
import org.calx.model.OptionType;
import org.calx.model.Segregation;

/** A {@link ClearingOrder} in snapshots, while it waits or as the terms that it has set: a number of its kind, then the fields. */
public final class ClearingRows {
    private static final int ASSIGN_ACCOUNT = 1;
    private static final int LIST_FUTURE_OPTION = 2;
    private static final int SET_SETTLEMENT_PRICE = 3;
    private static final int CALL_BACKSTOPS = 4;
    private static final int TEAR_UP = 5;
    private static final int FORCE_REDUCTION = 6;
    private static final int LIST_FORWARD = 7;
    private static final int CERTIFY_CAPACITY = 8;
    private static final int METER_DELIVERY = 9;
    private static final int END_DELIVERY = 10;
    private static final int FINISH_DAY_STEP = 11;
    private static final int WAIVE_DAY_STEP = 12;
    private static final int SET_PAYMENT_TERM = 13;
    private static final int SET_HEDGER = 14;
    private static final int APPROVE_FINAL_SETTLEMENT = 15;
    private static final int DECLARE_DEFAULT = 16;
    private static final int SETTLE_DEFAULT = 17;
    private static final int REMOVE_INSTRUMENT = 30;
    private static final int RAISE_LIMITS = 31;
    private static final int STEP_SETTLEMENT = 32;
    private static final int STEP_INTEREST = 33;
    private static final int METER_DELIVERY_HOURS = 40;
    private static final int STAGE_PAYOFF_CODE = 41;
    private static final int LIST_PAYOFF = 42;
    private static final int SET_HOLIDAYS = 43;
    private static final int EXCHANGE_FOR_PHYSICAL = 44;
    private static final int SET_STRESS_MARGIN = 45;
    private static final int SET_PRICE_WIDTHS = 46;
    private static final int PUBLISH_INDEX_STATE = 60;

    private ClearingRows() {}

    /** Writes one. */
    public static void write(SnapshotWriter writer, ClearingOrder order) {
        switch (order) {
            case AssignAccount c -> write(writer, c);
            case ListFutureOption c -> {
                write(
                        writer,
                        LIST_FUTURE_OPTION,
                        c.instrumentId(),
                        c.futureId(),
                        c.optionType().ordinal(),
                        c.strikeMicros(),
                        c.style().ordinal(),
                        c.lastTradingDay(),
                        c.referencePriceMicros());
                writer.writeText(c.symbol());
            }
            case SetSettlementPrice c ->
                write(writer, SET_SETTLEMENT_PRICE, c.instrumentId(), c.businessDay(), c.priceMicros());
            case CallBackstops c -> write(writer, CALL_BACKSTOPS, c.accountId(), c.instrumentId(), c.discountBps());
            case TearUp c -> write(writer, TEAR_UP, c.accountId(), c.instrumentId());
            case ForceReduction c -> write(writer, FORCE_REDUCTION, c.instrumentId(), c.lossBps());
            case ListForward c -> write(writer, c);
            case CertifyCapacity c -> write(writer, CERTIFY_CAPACITY, c.accountId(), c.productId(), c.gpus());
            case MeterDelivery c -> write(writer, METER_DELIVERY, c.deliveryId(), c.hour(), c.gpuHours());
            case MeterDeliveryHours c ->
                write(writer, METER_DELIVERY_HOURS, c.deliveryId(), c.firstHour(), c.hours(), c.gpuHours());
            case EndDelivery c -> write(writer, END_DELIVERY, c.deliveryId(), c.accountId());
            case DeclareDefault c -> write(writer, DECLARE_DEFAULT, c.accountId(), c.finish() ? 1 : 0);
            case SettleDefault c ->
                write(
                        writer,
                        SETTLE_DEFAULT,
                        c.accountId(),
                        c.currency().ordinal(),
                        c.claimedMicros(),
                        c.end() ? 1 : 0);
            case FinishDayStep c -> write(writer, FINISH_DAY_STEP, c.marketId(), c.businessDay(), c.step());
            case WaiveDayStep c -> write(writer, WAIVE_DAY_STEP, c.marketId(), c.businessDay(), c.step());
            case SetPaymentTerm c -> write(writer, SET_PAYMENT_TERM, c.productId(), c.paymentDays());
            case SetHedger c -> write(writer, SET_HEDGER, c.accountId(), c.productId(), c.hedger() ? 1 : 0);
            case RemoveInstrument c -> write(writer, REMOVE_INSTRUMENT, c.instrumentId());
            case StepSettlement c -> write(writer, STEP_SETTLEMENT, c.instrumentId(), c.businessDay());
            case StepInterest c -> write(writer, STEP_INTEREST, c.currency().ordinal(), c.businessDay(), c.untilDay());
            case RaiseLimits c -> write(writer, c);
            case StagePayoffCode c -> write(writer, c);
            case ListPayoff c -> write(writer, c);
            case ExchangeForPhysical c -> write(writer, c);
            case SetStressMargin c ->
                write(writer, SET_STRESS_MARGIN, c.productId(), c.upBps(), c.downBps(), c.allowanceMicros());
            case PublishIndexState c -> write(writer, c);
            case SetPriceWidths c -> write(writer, SET_PRICE_WIDTHS, c.productId(), c.bandBps(), c.liquidationBps());
            case SetHolidays c -> write(writer, SET_HOLIDAYS, c.marketId(), c.firstDay(), c.dayBits());
            case ApproveFinalSettlement c -> write(writer, APPROVE_FINAL_SETTLEMENT, c.instrumentId(), c.fixings());
        }
    }

    private static void write(SnapshotWriter writer, PublishIndexState c) {
        write(
                writer,
                PUBLISH_INDEX_STATE,
                c.productId(),
                c.day(),
                c.indicativeMicros(),
                c.limitLots(),
                c.tradeWeightBps());
    }

    private static void write(SnapshotWriter writer, AssignAccount c) {
        write(
                writer,
                ASSIGN_ACCOUNT,
                c.accountId(),
                c.memberAccountId(),
                c.segregation().ordinal(),
                c.dailyFeeMicros());
    }

    private static void write(SnapshotWriter writer, ListForward c) {
        write(
                writer,
                LIST_FORWARD,
                c.instrumentId(),
                c.productId(),
                c.firstDay(),
                c.lastDay(),
                c.lastTradingDay(),
                c.unitsPerLot(),
                c.referencePriceMicros(),
                c.bondBps(),
                c.penaltyBps(),
                c.cureHours(),
                c.paymentDays());
        writer.writeText(c.symbol());
    }

    private static ListForward readForward(SnapshotReader reader) {
        return new ListForward(
                small(reader),
                small(reader),
                small(reader),
                small(reader),
                small(reader),
                small(reader),
                reader.readLong(),
                small(reader),
                small(reader),
                small(reader),
                small(reader),
                reader.readText());
    }

    private static ExchangeForPhysical readExchange(SnapshotReader reader) {
        return new ExchangeForPhysical(
                small(reader), small(reader), small(reader), reader.readLong(), reader.readLong(), reader.readLong());
    }

    private static void write(SnapshotWriter writer, ExchangeForPhysical c) {
        write(
                writer,
                EXCHANGE_FOR_PHYSICAL,
                c.buyerAccountId(),
                c.sellerAccountId(),
                c.instrumentId(),
                c.priceTicks(),
                c.quantityLots(),
                c.basisMicros());
    }

    private static void write(SnapshotWriter writer, StagePayoffCode c) {
        writer.writeInt(STAGE_PAYOFF_CODE);
        PayoffRows.write(writer, c);
    }

    private static void write(SnapshotWriter writer, ListPayoff c) {
        write(writer, LIST_PAYOFF, c.instrument().instrumentId());
        InstrumentRow.write(writer, c.instrument());
    }

    private static void write(SnapshotWriter writer, RaiseLimits c) {
        write(
                writer,
                RAISE_LIMITS,
                c.maxAccounts(),
                c.maxInstruments(),
                c.maxOrders(),
                c.maxOrdersPerAccount(),
                c.maxFillsPerCommand());
    }

    private static void write(SnapshotWriter writer, int kind, int marketId, int businessDay, DayEndStep step) {
        write(writer, kind, marketId, businessDay, step.ordinal());
    }

    private static void write(SnapshotWriter writer, int kind, long... fields) {
        writer.writeInt(kind);
        for (long field : fields) {
            writer.writeLong(field);
        }
    }

    /** Reads it. */
    public static ClearingOrder read(SnapshotReader reader) {
        int kind = reader.readInt();
        return switch (kind) {
            case ASSIGN_ACCOUNT ->
                new AssignAccount(small(reader), small(reader), Segregation.of(small(reader)), reader.readLong());
            case LIST_FUTURE_OPTION ->
                new ListFutureOption(
                        small(reader),
                        small(reader),
                        OptionType.of(small(reader)),
                        reader.readLong(),
                        ExerciseStyle.of(small(reader)),
                        small(reader),
                        reader.readLong(),
                        reader.readText());
            case SET_SETTLEMENT_PRICE -> new SetSettlementPrice(small(reader), small(reader), reader.readLong());
            case CALL_BACKSTOPS -> new CallBackstops(small(reader), small(reader), small(reader));
            case TEAR_UP -> new TearUp(small(reader), small(reader));
            case FORCE_REDUCTION -> new ForceReduction(small(reader), small(reader));
            case LIST_FORWARD -> readForward(reader);
            case CERTIFY_CAPACITY -> new CertifyCapacity(small(reader), small(reader), reader.readLong());
            case METER_DELIVERY -> new MeterDelivery(reader.readLong(), small(reader), reader.readLong());
            case METER_DELIVERY_HOURS ->
                new MeterDeliveryHours(reader.readLong(), small(reader), small(reader), reader.readLong());
            case END_DELIVERY -> new EndDelivery(reader.readLong(), small(reader));
            case DECLARE_DEFAULT -> new DeclareDefault(small(reader), small(reader) != 0);
            case SETTLE_DEFAULT ->
                new SettleDefault(small(reader), Currency.of(small(reader)), reader.readLong(), small(reader) != 0);
            case FINISH_DAY_STEP -> new FinishDayStep(small(reader), small(reader), DayEndStep.of(small(reader)));
            case WAIVE_DAY_STEP -> new WaiveDayStep(small(reader), small(reader), DayEndStep.of(small(reader)));
            case SET_PAYMENT_TERM -> new SetPaymentTerm(small(reader), small(reader));
            case SET_HEDGER -> new SetHedger(small(reader), small(reader), small(reader) != 0);
            case REMOVE_INSTRUMENT -> new RemoveInstrument(small(reader));
            case STEP_SETTLEMENT -> new StepSettlement(small(reader), small(reader));
            case STEP_INTEREST -> new StepInterest(Currency.of(small(reader)), small(reader), small(reader));
            case RAISE_LIMITS ->
                new RaiseLimits(small(reader), small(reader), small(reader), small(reader), small(reader));
            case APPROVE_FINAL_SETTLEMENT -> new ApproveFinalSettlement(small(reader), small(reader));
            case SET_STRESS_MARGIN ->
                new SetStressMargin(small(reader), small(reader), small(reader), reader.readLong());
            case PUBLISH_INDEX_STATE ->
                new PublishIndexState(
                        small(reader), small(reader), reader.readLong(), reader.readLong(), small(reader));
            case SET_PRICE_WIDTHS -> new SetPriceWidths(small(reader), small(reader), small(reader));
            case SET_HOLIDAYS -> new SetHolidays(small(reader), small(reader), small(reader));
            case EXCHANGE_FOR_PHYSICAL -> readExchange(reader);
            case STAGE_PAYOFF_CODE -> PayoffRows.readPart(reader);
            case LIST_PAYOFF -> new ListPayoff(InstrumentRow.read(reader, small(reader)));
            default -> throw new IllegalStateException("snapshot: an order about clearing of unknown kind " + kind);
        };
    }

    private static int small(SnapshotReader reader) {
        return Math.toIntExact(reader.readLong());
    }

    /** Writes a table of them. */
    public static void writeAll(SnapshotWriter writer, Collection<? extends ClearingOrder> orders) {
        writer.writeInt(orders.size());
        orders.forEach(order -> write(writer, order));
    }

    /** Reads it, a row at a time. */
    public static <O extends ClearingOrder> void readAll(SnapshotReader reader, Class<O> kind, Consumer<O> table) {
        for (int left = reader.readInt(); left > 0; left--) {
            table.accept(kind.cast(read(reader)));
        }
    }
}
