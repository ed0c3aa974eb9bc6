package org.calx.core.settlement;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.clearing.Transfers.Holder;
import org.calx.core.clearing.Transfers.Leg;
import org.calx.core.contract.FutureOption;
import org.calx.core.reference.AccountRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.ListFutureOption;
import org.calx.model.ExerciseStyle;
import org.calx.model.InstrumentSpec;
import org.calx.model.MoveReason;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;

/** Options that are exercised into their future: holder and writer each lose the option for nothing, and get the future at the strike. */
public final class Exercises {
    private static final long AUTOMATIC = -1;

    private final ClearingTables tables;
    private final LongSupplier logNowNs;
    private final IntPredicate isStopped;
    private final Instruments instruments;
    private final Map<Integer, ListFutureOption> styles = new TreeMap<>();
    private final AccountRows<Instruction> instructions = new AccountRows<>();
    private final Consumer<Instruction> teller = this::tell;

    private record Instruction(int accountId, int optionId, long lots) {}

    public Exercises(ClearingTables tables, LongSupplier logNowNs, IntPredicate isStopped) {
        this.isStopped = isStopped;
        this.tables = tables;
        this.logNowNs = logNowNs;
        instruments = tables.instruments();
    }

    /** Lists an option, or says why not. */
    public RejectReason list(ListFutureOption order) {
        if (!instruments.exists(order.futureId())) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        InstrumentSpec future = instruments.spec(order.futureId());
        InstrumentSpec option = new InstrumentSpec(
                order.instrumentId(),
                order.symbol(),
                future.productId(),
                future.firstFixingDay(),
                future.lastFixingDay(),
                order.lastTradingDay(),
                future.unitsPerLot(),
                order.referencePriceMicros(),
                new OptionTerms(order.futureId(), order.optionType(), order.strikeMicros()));
        RejectReason reason =
                order.style() == null ? RejectReason.INVALID_PARAMETER : tables.list(option, FutureOption.INTO_FUTURE);
        if (reason == RejectReason.NONE) {
            keep(order);
            tellOfInstrument(order.instrumentId());
        }
        return reason;
    }

    private void keep(ListFutureOption order) {
        styles.put(order.instrumentId(), order);
        instruments.setKind(order.instrumentId(), FutureOption.INTO_FUTURE);
    }

    /** Notes how many lots are exercised at expiry, as far as the account holds them then. */
    public RejectReason instruct(int accountId, int optionId, long lots) {
        RejectReason reason = lots < AUTOMATIC ? RejectReason.INVALID_PARAMETER : check(accountId, optionId);
        if (reason == RejectReason.NONE && lots != AUTOMATIC) {
            reason = tables.standing().check(accountId);
        }
        if (reason == RejectReason.NONE) {
            Instruction instruction = new Instruction(accountId, optionId, lots);
            instructions.put(accountId, optionId, lots == AUTOMATIC ? null : instruction);
            tell(instruction);
        }
        return reason;
    }

    /** Exercises lots of an American option now, if the account can bear the future. */
    public RejectReason exercise(int accountId, int optionId, long lots) {
        RejectReason reason = lots < 1 ? RejectReason.INVALID_PARAMETER : check(accountId, optionId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        reason = tables.standing().check(accountId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (isStopped.test(accountId)) {
            return RejectReason.KILL_SWITCH;
        }
        if (styles.get(optionId).style() != ExerciseStyle.AMERICAN) {
            return RejectReason.NOT_EXERCISABLE;
        }
        if (lots > tables.clearing().positionLots(accountId, optionId)) {
            return RejectReason.POSITION_TOO_SMALL;
        }
        if (lacksArray(optionId)) {
            return RejectReason.NO_RISK_ARRAY;
        }
        reason = tables.transfers().check(accountId, legs(optionId, lots));
        if (reason == RejectReason.NONE) {
            exercise(optionId, Map.of(accountId, lots), false);
        }
        return reason;
    }

    private RejectReason check(int accountId, int optionId) {
        RejectReason reason = tables.check(accountId, optionId);
        boolean isOpen = hasFuture(optionId)
                && tables.businessDay(optionId) <= instruments.spec(optionId).lastTradingDay();
        return reason != RejectReason.NONE || isOpen ? reason : RejectReason.NOT_EXERCISABLE;
    }

    private boolean hasFuture(int optionId) {
        return styles.containsKey(optionId)
                && !instruments.isExpired(terms(optionId).underlyingId());
    }

    /** Whether it is an option whose exercise would give positions that have no margin. */
    public boolean lacksArray(int optionId) {
        return hasFuture(optionId)
                && !instruments.riskArrays().exists(terms(optionId).underlyingId());
    }

    /** An instrument is about to expire: what is in the money is exercised, or what its holders have said. */
    public void expire(int optionId) {
        if (hasFuture(optionId)) {
            OptionTerms terms = terms(optionId);
            boolean isInTheMoney =
                    terms.type().intrinsic(instruments.settlementMicros(terms.underlyingId()), terms.strikeMicros())
                            > 0;
            long automaticLots = isInTheMoney ? Long.MAX_VALUE : 0;
            boolean isStressed = instruments.row(optionId).product().stress().isOn();
            Map<Integer, Long> intoFuture = new TreeMap<>();
            Map<Integer, Long> inCash = new TreeMap<>();
            for (Holder holder : tables.transfers().holders(optionId, 1)) {
                Instruction given = instructions.get(holder.accountId(), optionId);
                // An instruction can abandon value to the writers.
                boolean isAutomatic = given == null
                        || tables.standing().isFrozen(holder.accountId())
                        || tables.standing().isInDefault(holder.accountId());
                long lots = Math.min(holder.lots(), isAutomatic ? automaticLots : given.lots);
                // A long option needs no stress margin, so its holder may have nothing to fund the future with.
                if (lots == 0
                        || !isStressed
                        || tables.transfers().check(holder.accountId(), legs(optionId, lots)) == RejectReason.NONE) {
                    intoFuture.put(holder.accountId(), lots);
                } else if (terms.type().intrinsic(cashPriceMicros(terms.underlyingId()), terms.strikeMicros()) > 0) {
                    inCash.put(holder.accountId(), lots);
                }
            }
            exercise(optionId, intoFuture, false);
            exercise(optionId, inCash, true);
        }
        instructions.all().removeIf(instruction -> instruction.optionId == optionId);
    }

    /** With {@code isInCash}, the futures of both sides are closed again at once. */
    private void exercise(int optionId, Map<Integer, Long> lotsByHolder, boolean isInCash) {
        lotsByHolder.forEach((id, lots) -> move(id, optionId, lots, isInCash, MoveReason.EXERCISE));
        long totalLots =
                lotsByHolder.values().stream().mapToLong(Long::longValue).sum();
        if (totalLots != 0) {
            assign(optionId, totalLots, isInCash);
        }
    }

    private void assign(int optionId, long lots, boolean isInCash) {
        List<Holder> writers = tables.transfers().holders(optionId, -1);
        long[] shortLots = writers.stream().mapToLong(writer -> -writer.lots()).toArray();
        long[] assigned = AssignmentWheel.assign(shortLots, lots, AssignmentWheel.draw(logNowNs.getAsLong(), optionId));
        for (int i = 0; i < assigned.length; i++) {
            move(writers.get(i).accountId(), optionId, -assigned[i], isInCash, MoveReason.ASSIGNMENT);
        }
    }

    private void move(int accountId, int optionId, long lots, boolean isInCash, MoveReason reason) {
        Leg[] legs = legs(optionId, lots);
        tables.transfers().move(accountId, legs[0], reason);
        tables.transfers().move(accountId, legs[1], reason, PositionEffect.OPEN);
        if (isInCash) {
            int futureId = legs[1].instrumentId();
            Leg closing = new Leg(futureId, -legs[1].lots(), cashPriceMicros(futureId));
            tables.transfers().move(accountId, closing, reason, PositionEffect.CLOSE_TODAY);
        }
    }

    /** Cash is final, so it follows the price that neither holder nor writer can push. */
    private long cashPriceMicros(int futureId) {
        Instrument future = instruments.row(futureId);
        return future.curve().exists()
                ? future.curve().trustedMicros(future.valuationMicros())
                : instruments.settlementMicros(futureId);
    }

    /** What signed lots of an option turn into. */
    private Leg[] legs(int optionId, long lots) {
        OptionTerms terms = terms(optionId);
        return new Leg[] {
            new Leg(optionId, -lots, 0),
            new Leg(terms.underlyingId(), terms.type() == OptionType.CALL ? lots : -lots, terms.strikeMicros())
        };
    }

    private OptionTerms terms(int optionId) {
        return instruments.spec(optionId).option();
    }

    private void tell(Instruction given) {
        tables.events().exerciseInstructed(given.accountId, given.optionId, given.lots);
    }

    /** Tells an account's instructions. @return how many events */
    public int tellOf(int accountId) {
        return instructions.tell(accountId, teller);
    }

    /** Tells an instrument's style, if it has one. @return how many events */
    public int tellOfInstrument(int instrumentId) {
        if (instruments.kind(instrumentId) != FutureOption.INTO_FUTURE) {
            return 0;
        }
        tables.events().exerciseStyleSet(instrumentId, styles.get(instrumentId).style());
        return 1;
    }

    /** Forgets the style of an option that is removed. */
    public void removeInstrument(int instrumentId) {
        styles.remove(instrumentId);
    }

    /** Writes styles and instructions. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("exercises");
        ClearingRows.writeAll(writer, styles.values());
        writer.writeInt(instructions.all().size());
        for (Instruction given : instructions.all()) {
            writer.writeInt(given.accountId);
            writer.writeInt(given.optionId);
            writer.writeLong(given.lots);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("exercises");
        ClearingRows.readAll(reader, ListFutureOption.class, this::keep);
        for (int left = reader.readInt(); left > 0; left--) {
            Instruction given = new Instruction(reader.readInt(), reader.readInt(), reader.readLong());
            instructions.put(given.accountId, given.optionId, given);
        }
    }
}
