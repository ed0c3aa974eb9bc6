package org.calx.core.engine;

import java.util.Comparator;
import java.util.List;
import org.calx.core.clearing.Clearing;
import org.calx.core.contract.NumericBounds;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.internal.Backings;
import org.calx.margin.internal.Guarantee;
import org.calx.model.CollateralOrder.SetGuarantee;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/** The only writer of guarantees and lines: sets them, draws them in a default, and saves them. */
record GuaranteeDesk(Venue venue) {

    /** Of other accounts for one account; operators can add more. */
    private static final int MAX_GUARANTEES = 32;

    /** Grants a line, or registers a bank's guarantee. */
    RejectReason set(SetGuarantee command) {
        boolean isLine = command.guarantorId() == Guarantee.HOUSE;
        return set(new Guarantee(
                command.accountId(), command.guarantorId(), command.currency(), command.amountMicros(), isLine));
    }

    /** Sets a guarantee for which an account sets its own funds aside. */
    RejectReason give(int guarantorId, int accountId, Currency currency, long amountMicros) {
        return venue.accounts.exists(guarantorId)
                ? set(new Guarantee(accountId, guarantorId, currency, amountMicros, true))
                : RejectReason.UNKNOWN_ACCOUNT;
    }

    private RejectReason set(Guarantee wanted) {
        if (wanted.currency() == null
                || wanted.accountId() == wanted.guarantorId()
                || wanted.amountMicros() != 0
                        && !NumericBounds.isWithin(
                                wanted.amountMicros(), Guarantee.MIN_MICROS, NumericBounds.MAX_CASH_MICROS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!venue.accounts.exists(wanted.accountId())
                || wanted.guarantorId() != Guarantee.HOUSE && !venue.accounts.exists(wanted.guarantorId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Guarantee present = backings().present(wanted);
        if (present.isFunded() != wanted.isFunded()) {
            return RejectReason.NOT_AUTHORISED;
        }
        long addedMicros = wanted.amountMicros() - present.amountMicros();
        RejectReason reason = addedMicros == 0
                ? RejectReason.NONE
                : addedMicros > 0 ? checkRise(present, addedMicros) : checkCut(present, wanted);
        if (reason == RejectReason.NONE) {
            update(wanted);
        }
        return reason;
    }

    private RejectReason checkRise(Guarantee present, long addedMicros) {
        Currency currency = present.currency();
        if (backings().of(present.accountId()).receivedMicros(currency) + addedMicros > NumericBounds.MAX_CASH_MICROS) {
            return RejectReason.INVALID_PARAMETER;
        }
        RejectReason reason = venue.outflows.checkOpen(present.accountId(), present.guarantorId());
        if (reason != RejectReason.NONE || !present.isFunded()) {
            return reason;
        }
        if (present.guarantorId() == Guarantee.HOUSE) {
            // A new line would take capital out of an open default's reach.
            if (venue.defaults.isAnyOpen(currency)) {
                return RejectReason.DEFAULT_OPEN;
            }
            return addedMicros > venue.clearing.defaultFund().freeCapitalMicros(currency)
                    ? RejectReason.GUARANTEE_NOT_FUNDED
                    : RejectReason.NONE;
        }
        if (present.amountMicros() == 0
                && backings().of(present.accountId()).guarantees().size() >= MAX_GUARANTEES) {
            return RejectReason.INVALID_PARAMETER;
        }
        return addedMicros > venue.clearing.transfers().withdrawableMicros(present.guarantorId(), currency)
                ? RejectReason.GUARANTEE_NOT_FUNDED
                : venue.access.checkMoneyOut(present.guarantorId(), currency, addedMicros);
    }

    /** A bank's guarantee can lapse while it is needed, so operators may lower it unless the account is in default. */
    private RejectReason checkCut(Guarantee present, Guarantee wanted) {
        Clearing clearing = venue.clearing;
        int accountId = present.accountId();
        if (clearing.transfers().standing().isInDefault(accountId)) {
            return RejectReason.GUARANTEE_IN_USE;
        }
        return present.isFunded() && lackingMicros(present, wanted.amountMicros()) > 0
                ? RejectReason.GUARANTEE_IN_USE
                : RejectReason.NONE;
    }

    /** What the holder would lack with another limit; not above 0 for nothing. */
    private long lackingMicros(Guarantee present, long limitMicros) {
        store(present.withAmount(limitMicros));
        long retainedMicros = venue.clearing.margins().retainedMicros(present.accountId(), present.currency());
        store(present);
        return retainedMicros - venue.clearing.coverMicros(present.accountId(), present.currency());
    }

    /** Cuts a defaulter's guarantees to what their holders need and it can still pay, which frees the rest for its creditors. */
    void cutGivenBy(int defaulterId) {
        for (Currency currency : Currency.values()) {
            long fundsMicros = Math.max(0, venue.clearing.coverMicros(defaulterId, currency));
            for (Guarantee each : backings().guarantees()) {
                if (each.guarantorId() == defaulterId && each.currency() == currency) {
                    long keptMicros = Math.clamp(lackingMicros(each, 0), 0, Math.min(fundsMicros, each.amountMicros()));
                    fundsMicros -= keptMicros;
                    if (keptMicros < each.amountMicros()) {
                        update(each.withAmount(keptMicros));
                    }
                }
            }
        }
    }

    /** Pays a defaulter's shortfall from its guarantees by account number, and last from its line. Each shrinks by what it pays. */
    void draw(int accountId, Currency currency, long shortfallMicros) {
        long leftMicros = shortfallMicros;
        List<Guarantee> inOrder = backings().of(accountId).guarantees().stream()
                .filter(each -> each.currency() == currency)
                .sorted(Comparator.comparing(each -> each.guarantorId() == Guarantee.HOUSE))
                .toList();
        for (Guarantee each : inOrder) {
            long micros = Math.min(leftMicros, each.amountMicros());
            if (micros > 0) {
                leftMicros -= micros;
                update(each.withAmount(each.amountMicros() - micros));
                pay(each, micros);
            }
        }
    }

    private void pay(Guarantee guarantee, long micros) {
        Clearing clearing = venue.clearing;
        int guarantorId = guarantee.guarantorId();
        int payerId = guarantorId == Guarantee.HOUSE ? HouseAccount.CAPITAL : guarantorId;
        venue.house.declared.record(
                guarantee.accountId(), guarantee.currency(), JournalKind.MEMBER_GUARANTEE, payerId, micros);
        if (guarantorId == Guarantee.HOUSE) {
            clearing.defaultFund().payLoss(HouseAccount.CAPITAL, guarantee.accountId(), guarantee.currency(), micros);
            return;
        }
        clearing.transfers()
                .pay(JournalKind.MEMBER_GUARANTEE, guarantorId, guarantee.accountId(), guarantee.currency(), micros);
        // Until a bank has paid in, the gains behind this loss must stay within reach.
        if (clearing.balanceMicros(guarantorId, guarantee.currency()) < 0) {
            clearing.variation().gains(guarantee.currency()).noteOverdrawn(guarantorId);
        }
    }

    /** Whether the account guarantees another. */
    boolean binds(int accountId) {
        return backings().guarantees().stream().anyMatch(each -> each.guarantorId() == accountId);
    }

    private void update(Guarantee guarantee) {
        store(guarantee);
        emit(guarantee);
    }

    private void store(Guarantee guarantee) {
        backings().set(guarantee);
        recount(guarantee.accountId(), guarantee.currency());
        if (guarantee.guarantorId() != Guarantee.HOUSE) {
            recount(guarantee.guarantorId(), guarantee.currency());
        }
    }

    private void recount(int accountId, Currency currency) {
        venue.house.backing.noteChange(accountId, currency);
    }

    void emit(Guarantee row) {
        venue.events.guaranteeSet(
                row.accountId(), row.guarantorId(), row.currency(), row.amountMicros(), row.isFunded());
    }

    private Backings backings() {
        return venue.clearing.margins().backings();
    }

    void writeTo(SnapshotWriter writer) {
        List<Guarantee> rows = backings().guarantees();
        writer.writeInt(rows.size());
        for (Guarantee row : rows) {
            writer.writeInt(row.accountId());
            writer.writeInt(row.guarantorId());
            writer.writeInt(row.currency().ordinal());
            writer.writeLong(row.amountMicros());
            writer.writeInt(row.isFunded() ? 1 : 0);
        }
    }

    void readFrom(SnapshotReader reader) {
        for (int left = reader.readInt(); left > 0; left--) {
            store(new Guarantee(
                    reader.readInt(),
                    reader.readInt(),
                    Currency.of(reader.readInt()),
                    reader.readLong(),
                    reader.readInt() != 0));
        }
    }
}
