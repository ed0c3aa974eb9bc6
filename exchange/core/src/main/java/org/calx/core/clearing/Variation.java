package org.calx.core.clearing;

import java.util.Map;
import java.util.TreeMap;
import org.calx.core.clearing.internal.SettledGains;
import org.calx.core.clearing.internal.SideLots;
import org.calx.core.contract.ContractKind;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.ContractRates;
import org.calx.core.margin.Margins;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingBounds;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.SettlementTier;

/**
 * Variation margin: the difference between what a position is worth at a settlement price and what it has cost moves
 * between the holder's cash and {@link HouseAccount#CLEARING}.
 *
 * <p>Price, units and lots are integers, so no amount is rounded; positions and open values of an instrument sum to zero,
 * so the amounts do, and the clearing account ends where it began. A settlement in steps is a {@link VariationRun}, and only its
 * last step brings the account back.
 */
public final class Variation {
    private final Instruments instruments;
    private final Positions positions;
    private final SideLots sides;
    private final Margins margins;
    private final ContractRates rates;
    private final Funds funds;
    private final Ledger ledger;
    private final ExchangeEvents events;
    private final Map<Integer, VariationRun> runs = new TreeMap<>();
    private final SettledGains[] gains;
    private boolean tracksGains;

    Variation(
            Instruments instruments,
            Positions positions,
            SideLots sides,
            Margins margins,
            Funds funds,
            Ledger ledger,
            ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.sides = sides;
        this.margins = margins;
        this.funds = funds;
        this.ledger = ledger;
        this.events = events;
        rates = margins.rates();
        gains = funds.gains;
    }

    /**
     * Pays every holder the variation to a settlement price and lets its position have cost that price. Emits
     * {@code posted} and {@code positionChanged} for each.
     *
     * @param revalue whether equity is counted against the settlement price from now on, because there is no fresh mark
     */
    public void settle(int instrumentId, long priceMicros, boolean revalue) {
        margins.prices().noteSettled(instrumentId);
        pay(instrumentId, priceMicros);
        if (revalue) {
            margins.prices().valueAtSettlement(instrumentId, priceMicros);
        }
        noteEquity(instrumentId);
    }

    private void pay(int instrumentId, long priceMicros) {
        long before = clearingMicros(instrumentId);
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (isHeld(row)) {
                move(row, priceMicros, JournalKind.VARIATION, settledDay(instrumentId));
                tell(row);
            }
        }
        checkBalanced(instrumentId, before);
    }

    /** Notes each holder's equity, of which the highest counts for its drawdown. */
    private void noteEquity(int instrumentId) {
        Currency currency = rates.currency(instrumentId);
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            funds.noteSettled(positions.accountId(row), currency);
        }
    }

    /** The instrument's settlement that has begun and not ended; null if there is none. */
    public VariationRun run(int instrumentId) {
        return runs.isEmpty() ? null : runs.get(instrumentId);
    }

    /** Whether more holders are left than one step pays. */
    public boolean needsSteps(int instrumentId) {
        VariationRun run = run(instrumentId);
        return positions.count(instrumentId) - (run == null ? 0 : run.rows()) > ClearingBounds.ACCOUNTS_PER_STEP;
    }

    /** Begins a settlement in steps, and fixes its price. @param revalue as in {@link #settle} */
    public void beginRun(int instrumentId, int businessDay, long priceMicros, SettlementTier tier, boolean revalue) {
        runs.put(instrumentId, new VariationRun(businessDay, priceMicros, tier, 0, 0, 0));
        if (revalue) {
            margins.prices().valueAtSettlementLazily(instrumentId, priceMicros);
        }
    }

    /** Pays the next holders of a run that {@link #needsSteps}. Emits {@code settlementStepped} first. */
    public void step(int instrumentId) {
        VariationRun run = runs.get(instrumentId);
        events.settlementStepped(instrumentId, run.businessDay(), run.priceMicros());
        long before = clearingMicros(instrumentId);
        long movedMicros = 0;
        int row = positions.first(instrumentId);
        for (int passed = 0; passed < run.rows(); passed++) {
            row = positions.next(row);
        }
        for (int left = ClearingBounds.ACCOUNTS_PER_STEP; left > 0; left--, row = positions.next(row)) {
            movedMicros -= positions.openValueMicros(row);
            settle(row, run);
            movedMicros += positions.openValueMicros(row);
        }
        long paidMicros = before - clearingMicros(instrumentId);
        runs.put(instrumentId, run.after(ClearingBounds.ACCOUNTS_PER_STEP, paidMicros, movedMicros));
    }

    /** Pays the holders that a run has not reached, and those whose position has changed since their step, as by a bust. */
    public void endRun(int instrumentId) {
        VariationRun run = runs.remove(instrumentId);
        margins.prices().noteSettledLazily(instrumentId);
        long before = clearingMicros(instrumentId) + run.paidMicros();
        long lotMicros = rates.valueMicros(instrumentId, 1, run.priceMicros());
        int index = 0;
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (index++ >= run.rows() || positions.openValueMicros(row) != positions.lots(row) * lotMicros) {
                settle(row, run);
            }
        }
        checkBalanced(instrumentId, before);
    }

    private void settle(int row, VariationRun run) {
        if (isHeld(row)) {
            move(row, run.priceMicros(), JournalKind.VARIATION, run.businessDay());
            tell(row);
        }
        funds.noteSettled(positions.accountId(row), rates.currency(positions.instrumentId(row)));
    }

    /** What the runs have taken out of the clearing account in a currency, net. */
    long advancedMicros(Currency currency) {
        long sum = 0;
        for (Map.Entry<Integer, VariationRun> run : runs.entrySet()) {
            sum += rates.currency(run.getKey()) == currency ? run.getValue().paidMicros() : 0;
        }
        return sum;
    }

    /** Writes the runs. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("variationRuns");
        writer.writeInt(runs.size());
        runs.forEach((instrumentId, run) -> {
            writer.writeInt(instrumentId);
            run.writeTo(writer);
        });
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("variationRuns");
        for (int left = reader.readInt(); left > 0; left--) {
            runs.put(reader.readInt(), VariationRun.read(reader));
        }
    }

    /**
     * Pays every holder the variation to the final settlement price and takes the position away. Who then holds what the instrument
     * turns into has bought it at that price; who holds nothing pays the settlement fee.
     *
     * @throws IllegalStateException if an order still works in the instrument
     */
    public void settleFinally(int instrumentId, long priceMicros) {
        Currency currency = rates.currency(instrumentId);
        long before = clearingMicros(instrumentId);
        int[] successors = instruments.kind(instrumentId).turnsInto(instruments.spec(instrumentId));
        long feePerLot = successors.length == 0 ? rates.parameters(instrumentId).settlementFeeMicrosPerLot() : 0;
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (positions.openBuyLots(row) != 0 || positions.openSellLots(row) != 0) {
                throw new IllegalStateException("instrument " + instrumentId + " expires with working orders");
            }
            long fee = Math.abs(positions.lots(row)) * feePerLot;
            if (isHeld(row)) {
                move(row, priceMicros, JournalKind.FINAL_SETTLEMENT, settledDay(instrumentId));
                ledger.post(JournalKind.SETTLEMENT_FEE, positions.accountId(row), HouseAccount.FEES, currency, fee);
                long lots = positions.lots(row);
                margins.holdings().addPosition(row, -lots, -positions.openValueMicros(row));
                tell(row);
                for (int i = 0; i < successors.length && lots != 0; i++) {
                    hold(positions.accountId(row), successors[i], lots, priceMicros);
                }
            }
            sides.expire(row, successors, priceMicros);
        }
        checkBalanced(instrumentId, before);
        margins.holdings().drop(instrumentId);
    }

    /** Has the holders of long positions pay this much a unit to those of short ones, or the other way round if negative. */
    public void fund(int instrumentId, long fundingMicros) {
        margins.holdings().history().recordFunding(instrumentId, fundingMicros);
        long before = clearingMicros(instrumentId);
        Currency currency = rates.currency(instrumentId);
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            long owed = rates.valueMicros(instrumentId, positions.lots(row), fundingMicros);
            ledger.postSigned(JournalKind.FUNDING, HouseAccount.CLEARING, positions.accountId(row), currency, -owed);
            margins.noteCash(positions.accountId(row), currency);
            defer(row, -owed, settledDay(instrumentId));
        }
        checkBalanced(instrumentId, before);
    }

    private void hold(int accountId, int instrumentId, long lots, long priceMicros) {
        int row = margins.holdings().obtainRow(accountId, instrumentId);
        long valueMicros = rates.valueMicros(instrumentId, lots, priceMicros);
        margins.holdings().history().recordMove(row, lots, valueMicros);
        margins.holdings().addPosition(row, lots, valueMicros);
        tell(row);
    }

    private boolean isHeld(int row) {
        return positions.lots(row) != 0 || positions.openValueMicros(row) != 0;
    }

    /** Pays what the kind of contract says; the position has cost the price from now on. */
    private void move(int row, long priceMicros, JournalKind journal, int businessDay) {
        int instrumentId = positions.instrumentId(row);
        ContractKind kind = instruments.kind(instrumentId);
        long worth = rates.valueMicros(instrumentId, positions.lots(row), priceMicros);
        long openValue = positions.openValueMicros(row);
        long paid = journal == JournalKind.FINAL_SETTLEMENT
                ? kind.finalPaymentMicros(worth, openValue)
                : kind.variationMicros(worth, openValue);
        ledger.postSigned(journal, HouseAccount.CLEARING, positions.accountId(row), rates.currency(instrumentId), paid);
        positions.addPaid(row, paid);
        defer(row, paid, businessDay);
        margins.holdings().settle(row, worth, paid);
    }

    private int settledDay(int instrumentId) {
        return instruments.prices().settledDay(instrumentId);
    }

    private void defer(int row, long paidMicros, int businessDay) {
        int id = positions.instrumentId(row);
        funds.terms.note(
                positions.accountId(row), instruments.productId(id), rates.currency(id), businessDay, paidMicros);
        if (tracksGains) {
            int accountId = positions.accountId(row);
            gains(rates.currency(id)).add(accountId, paidMicros);
            if (ledger.balanceMicros(accountId, rates.currency(id)) < 0) {
                gains(rates.currency(id)).noteOverdrawn(accountId);
            }
        }
    }

    /** Notes the instrument's holders that are in debt, so that the gains against them stay until the settlement too. */
    public void noteDebtors(int instrumentId) {
        Currency currency = rates.currency(instrumentId);
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (positions.lots(row) != 0 && funds.standing.debtMicros(positions.accountId(row), currency) > 0) {
                gains(currency).noteOverdrawn(positions.accountId(row));
            }
        }
    }

    /** Tracks settled gains from now on, as protocol version 13 does. */
    public void trackGains() {
        tracksGains = true;
    }

    /** Whether {@link #trackGains} was called. */
    public boolean tracksGains() {
        return tracksGains;
    }

    /** The settled gains in a currency that are not final yet. */
    public SettledGains gains(Currency currency) {
        return gains[currency.ordinal()];
    }

    /** The gains that an account must keep for the waterfall; never negative. */
    public long unpaidGainsMicros(int accountId, Currency currency) {
        return funds.unpaidGainsMicros(accountId, currency);
    }

    /** Emits an account's settled gains in a state image, and returns the number of rows. */
    public int writeGainsImage(int accountId) {
        int rows = 0;
        for (SettledGains each : gains) {
            rows += each.writeImage(accountId);
        }
        return rows;
    }

    /** Writes the settled gains of the currencies that have any. */
    public void writeGainsTo(SnapshotWriter writer) {
        writer.section("settledGains");
        for (int code = 0; code < gains.length; code++) {
            if (!gains[code].isEmpty()) {
                writer.writeInt(code + 1);
                gains[code].writeTo(writer);
            }
        }
        writer.writeInt(0);
    }

    /** Reads them, and tracks gains from now on. */
    public void readGainsFrom(SnapshotReader reader) {
        reader.section("settledGains");
        trackGains();
        for (int number = reader.readInt(); number != 0; number = reader.readInt()) {
            gains[number - 1].readFrom(reader);
        }
    }

    /** When what is paid here can leave an account. */
    public PaymentTerms terms() {
        return funds.terms;
    }

    private void tell(int row) {
        events.positionChanged(
                positions.accountId(row),
                positions.instrumentId(row),
                positions.lots(row),
                positions.openValueMicros(row));
    }

    private long clearingMicros(int instrumentId) {
        return ledger.balanceMicros(HouseAccount.CLEARING, rates.currency(instrumentId));
    }

    private void checkBalanced(int instrumentId, long before) {
        long after = clearingMicros(instrumentId);
        if (after != before) {
            throw new IllegalStateException("variation of instrument " + instrumentId + " ("
                    + instruments.spec(instrumentId).symbol() + ") sums to " + (before - after) + ", not 0");
        }
    }
}
