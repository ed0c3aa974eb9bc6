package org.calx.core.clearing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.calx.core.clearing.internal.SideLots;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Holdings;
import org.calx.core.margin.Margins;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.MoveReason;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Positions and cash that change hands without a trade. Who moves lots to one account moves as many from others, at the same price. */
public final class Transfers {

    private final Instruments instruments;
    private final Positions positions;
    private final TodayLots todayLots;
    private final SideLots sides;
    private final Margins margins;
    private final Funds funds;
    private final Ledger ledger;
    private final ExchangeEvents events;
    private Listener listener = (accountId, instrumentId) -> {};

    /** Signed lots that an account gets at a price per unit. */
    public record Leg(int instrumentId, long lots, long priceMicros) {
        /** What the other side gets. */
        public Leg opposite() {
            return new Leg(instrumentId, -lots, priceMicros);
        }
    }

    /** An account's signed lots in an instrument, and what they were entered at. */
    public record Holder(int accountId, long lots, long entryValueMicros) {}

    /** Who must know of a position that was moved. */
    public interface Listener {
        void moved(int accountId, int instrumentId);
    }

    Transfers(
            Instruments instruments,
            Positions positions,
            Margins margins,
            Funds funds,
            Ledger ledger,
            ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.margins = margins;
        this.funds = funds;
        this.ledger = ledger;
        this.events = events;
        sides = new SideLots(instruments, positions, margins.holdings(), events);
        todayLots = new TodayLots(positions, instruments, sides, events);
    }

    /** The lots that were opened on the present business date, which move with their positions. */
    public TodayLots todayLots() {
        return todayLots;
    }

    /** The long and short lots of the accounts that keep them apart. */
    public SideLots sides() {
        return sides;
    }

    /** Who may not give value away. */
    public AccountStanding standing() {
        return funds.standing;
    }

    /** The number of the last journal entry. */
    public long lastJournalId() {
        return ledger.lastJournalId();
    }

    /** Sets the one listener. */
    public void whenMoved(Listener newListener) {
        listener = newListener;
    }

    /** The account's position. */
    public Holder holder(int accountId, int instrumentId) {
        int row = positions.find(accountId, instrumentId);
        return new Holder(accountId, positions.lots(row), positions.entryValueMicros(row));
    }

    /** Who is long (+1) or short (−1) in an instrument, by account. */
    public List<Holder> holders(int instrumentId, int sign) {
        List<Holder> holders = new ArrayList<>();
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (Long.signum(positions.lots(row)) == sign) {
                holders.add(holder(positions.accountId(row), instrumentId));
            }
        }
        holders.sort(Comparator.comparingInt(Holder::accountId));
        return holders;
    }

    /** Books a leg, and tells why; nothing for one without lots. */
    public void move(int accountId, Leg leg, MoveReason reason) {
        move(accountId, leg, reason, PositionEffect.NONE);
    }

    /** The same, with what the leg does in an account that keeps long and short lots apart. */
    public void move(int accountId, Leg leg, MoveReason reason, PositionEffect effect) {
        if (leg.lots != 0) {
            events.positionMoved(accountId, leg.instrumentId, leg.lots, leg.priceMicros, reason);
            book(accountId, leg, effect);
            listener.moved(accountId, leg.instrumentId);
        }
    }

    /** Books it: the position, then an option's premium. */
    void book(int accountId, Leg leg, PositionEffect effect) {
        int row = margins.holdings().obtainRow(accountId, leg.instrumentId);
        margins.holdings().history().recordMove(row, leg.lots, valueMicros(leg));
        margins.holdings().addPosition(row, leg.lots, valueMicros(leg));
        events.positionChanged(accountId, leg.instrumentId, positions.lots(row), positions.openValueMicros(row));
        sides.expect(accountId, leg.instrumentId, leg.lots, effect);
        sides.move(row, leg.lots, leg.priceMicros);
        ledger.postSigned(JournalKind.PREMIUM, HouseAccount.CLEARING, accountId, currency(leg), -premiumMicros(leg));
        positions.addPaid(row, -premiumMicros(leg));
    }

    /** Whether the account's margin would be covered with legs of one currency, or would lack no more than now. Changes nothing. */
    public boolean canBear(int accountId, Leg... legs) {
        Currency currency = currency(legs[0]);
        LongSupplier required = () -> margins.requirementMicros(accountId, currency);
        long marginBefore = surplusMicros(accountId, currency, List.of(), required);
        long stressBefore =
                Arrays.stream(legs).anyMatch(this::givesUpJump) ? 0 : surplusMicros(accountId, currency, List.of());
        // Each is checked alone: released stress margin must not excuse a loss that leaves a debt.
        return surplusMicros(accountId, currency, List.of(legs), required) >= Math.min(0, marginBefore)
                && surplusMicros(accountId, currency, List.of(legs)) >= Math.min(0, stressBefore);
    }

    /** Why an account may not take legs of one product, or {@link RejectReason#NONE}. Changes nothing. */
    public RejectReason check(int accountId, Leg... legs) {
        if (isStressed(legs[0])
                && funds.unpaidGainsMicros(accountId, currency(legs[0])) > 0
                && Arrays.stream(legs).mapToLong(this::equityLossMicros).sum() > 0) {
            return RejectReason.DEFAULT_OPEN;
        }
        return canBear(accountId, legs) ? RejectReason.NONE : RejectReason.INSUFFICIENT_MARGIN;
    }

    private boolean isStressed(Leg leg) {
        return instruments.row(leg.instrumentId).product().stress().isOn();
    }

    private boolean givesUpJump(Leg leg) {
        return isStressed(leg) && margins.givesUpJump(leg.instrumentId, leg.lots > 0 ? Side.BUY : Side.SELL);
    }

    private long equityLossMicros(Leg leg) {
        Instrument instrument = instruments.row(leg.instrumentId);
        return valueMicros(leg)
                - (instrument.isPremiumStyle() ? 0 : instrument.valueMicros(leg.lots, instrument.valuationMicros()));
    }

    /** By how much cover would be above the requirement and the stress margin with the legs. Changes nothing. */
    long surplusMicros(int accountId, Currency currency, List<Leg> legs) {
        return surplusMicros(accountId, currency, legs, () -> margins.stressedRequirementMicros(accountId, currency));
    }

    private long surplusMicros(int accountId, Currency currency, List<Leg> legs, LongSupplier requiredMicros) {
        long paidMicros = legs.stream()
                .filter(leg -> currency(leg) == currency)
                .mapToLong(this::premiumMicros)
                .sum();
        return with(accountId, legs, () -> funds.coverMicros(accountId, currency) - requiredMicros.getAsLong())
                - paidMicros;
    }

    /** What the account would have to hold with the legs. Changes nothing. */
    public long requirementWithMicros(int accountId, Currency currency, List<Leg> legs) {
        return with(accountId, legs, () -> margins.requirementMicros(accountId, currency));
    }

    /** Answers a question while the account holds the legs too. */
    private long with(int accountId, List<Leg> legs, LongSupplier question) {
        Holdings holdings = margins.holdings();
        List<Runnable> undoing = new ArrayList<>();
        for (Leg leg : legs) {
            boolean isNewRow = !holdings.hasRow(accountId, leg.instrumentId);
            int row = holdings.obtainRow(accountId, leg.instrumentId);
            long entryMicros = positions.entryValueMicros(row);
            long lotsOfToday = positions.todayLots(row);
            holdings.addPosition(row, leg.lots, valueMicros(leg));
            undoing.add(() -> {
                holdings.addPosition(row, -leg.lots, -valueMicros(leg));
                positions.setEntryValue(row, entryMicros);
                positions.setTodayLots(row, lotsOfToday);
                if (isNewRow) {
                    holdings.dropLast(accountId, leg.instrumentId);
                }
            });
        }
        long answer = question.getAsLong();
        undoing.reversed().forEach(Runnable::run);
        return answer;
    }

    private long valueMicros(Leg leg) {
        return margins.rates().valueMicros(leg.instrumentId, leg.lots, leg.priceMicros);
    }

    private long premiumMicros(Leg leg) {
        return instruments.isPremiumStyle(leg.instrumentId) ? valueMicros(leg) : 0;
    }

    private Currency currency(Leg leg) {
        return instruments.currency(leg.instrumentId);
    }

    /** What an account could withdraw, never below zero. */
    public long withdrawableMicros(int accountId, Currency currency) {
        return Math.max(0, funds.withdrawableMicros(accountId, currency));
    }

    /** What the clearing house can take for a debt without causing a margin call, never below zero. */
    public long freeMicros(int accountId, Currency currency) {
        return Math.max(0, funds.freeMicros(accountId, currency));
    }

    /** Moves cash between ledger accounts, the other way if below zero, whatever the payer has. It counts as paid in or out, not as made by trading. */
    public void pay(JournalKind kind, int fromId, int toId, Currency currency, long amountMicros) {
        ledger.postSigned(kind, fromId, toId, currency, amountMicros);
        if (fromId > 0 && amountMicros != 0) {
            funds.notePaid(fromId, currency, -amountMicros);
        }
        if (toId > 0 && amountMicros != 0) {
            funds.notePaid(toId, currency, amountMicros);
        }
    }

    /** Gives later journal entries higher numbers than this one, after a loss of history. */
    public void skipJournalIdsThrough(long id) {
        ledger.skipIdsThrough(id);
    }
}
