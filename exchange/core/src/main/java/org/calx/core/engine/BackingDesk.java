package org.calx.core.engine;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.calx.core.clearing.Holds;
import org.calx.core.contract.NumericBounds;
import org.calx.core.margin.Margins;
import org.calx.core.reference.CollateralRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.internal.Backing;
import org.calx.model.CollateralOrder;
import org.calx.model.CollateralOrder.BookLostPayout;
import org.calx.model.CollateralOrder.RaiseAllowance;
import org.calx.model.CollateralOrder.SetContractHedge;
import org.calx.model.CollateralOrder.SetGuarantee;
import org.calx.model.CollateralOrder.SetStressCall;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;

/** Sets, emits and saves what counts in a requirement besides positions: firm contracts, stress calls and guarantees. */
final class BackingDesk {
    private static final long MAX_UNITS_PER_DAY = 1_000_000_000;

    final GuaranteeDesk guarantees;
    private final Venue venue;
    private final Margins margins;

    /** The accounts whose margin follows the stress. */
    private final BitSet followers = new BitSet();

    BackingDesk(Venue venue) {
        this.venue = venue;
        margins = venue.clearing.margins();
        guarantees = new GuaranteeDesk(venue);
    }

    /** Executes the command, or says why not and changes nothing. */
    RejectReason carryOut(CollateralOrder order, long nowNs) {
        return switch (order) {
            case RaiseAllowance c -> raise(c);
            case BookLostPayout c -> venue.house.gaps.bookLostPayout(c);
            case SetGuarantee c -> guarantees.set(c);
            case SetContractHedge c -> set(c);
            case SetStressCall c -> set(c, nowNs);
            default -> venue.clearing.collateral().carryOut(order, venue.clock.venueTimeNs(nowNs));
        };
    }

    private RejectReason raise(RaiseAllowance order) {
        var agent = venue.senders.find(order.agentSenderId());
        return agent == null || agent.role() != SenderRole.SERVICE
                ? RejectReason.INVALID_PARAMETER
                : venue.house.holds.raiseAllowance(
                        new Holds.Key(order.accountId(), order.agentSenderId(), order.currency()),
                        order.amountMicros());
    }

    private RejectReason set(SetContractHedge contract) {
        if (!venue.products.exists(contract.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        if (!venue.accounts.exists(contract.accountId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        long gainsMicros = margins.backings().of(contract.accountId()).gainMicros(currency(contract));
        if (!NumericBounds.isWithin(contract.firstDay(), 0, contract.lastDay())
                || !NumericBounds.isWithin(contract.dailyUnits(), -MAX_UNITS_PER_DAY, MAX_UNITS_PER_DAY)
                || !NumericBounds.isWithin(contract.gainMicros(), 0, NumericBounds.MAX_CASH_MICROS - gainsMicros)
                || !NumericBounds.isWithin(contract.securityMicros(), 0, NumericBounds.MAX_CASH_MICROS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        store(contract);
        emit(contract);
        // The gain may have covered an overdraft, whose winners must now wait.
        if (venue.clearing.transfers().standing().debtMicros(contract.accountId(), currency(contract)) > 0) {
            venue.clearing.variation().gains(currency(contract)).noteOverdrawn(contract.accountId());
        }
        return RejectReason.NONE;
    }

    private RejectReason set(SetStressCall call, long nowNs) {
        if (call.currency() == null) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!venue.accounts.exists(call.accountId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        store(call);
        emit(call);
        if (call.called()) {
            venue.calls.call(call.accountId(), nowNs);
        }
        return RejectReason.NONE;
    }

    private Currency currency(SetContractHedge contract) {
        return venue.products.spec(contract.productId()).currency();
    }

    private void store(CollateralOrder row) {
        if (row instanceof SetContractHedge contract) {
            margins.backings().set(contract, currency(contract));
            noteChange(contract.accountId(), currency(contract));
        } else if (row instanceof SetStressCall call) {
            margins.backings().setCalled(call.accountId(), call.currency(), call.called());
            noteChange(call.accountId(), call.currency());
        }
    }

    void noteChange(int accountId, Currency currency) {
        followers.set(accountId, margins.backings().of(accountId).followsStress());
        margins.noteCash(accountId, currency);
    }

    private void emit(CollateralOrder row) {
        if (row instanceof SetContractHedge c) {
            venue.events.contractHedgeSet(
                    c.accountId(),
                    c.productId(),
                    c.contractId(),
                    c.firstDay(),
                    c.lastDay(),
                    c.dailyUnits(),
                    c.gainMicros(),
                    c.securityMicros(),
                    c.fixingMicros());
        } else if (row instanceof SetStressCall call) {
            venue.events.stressCallSet(call.accountId(), call.currency(), call.called());
        }
    }

    /** Has the margins that follow the stress counted again, in a command that may change a price, a fixing or a rule. */
    void recountFollowers() {
        for (int id = followers.nextSetBit(0); id >= 0; id = followers.nextSetBit(id + 1)) {
            margins.recount(id);
        }
    }

    private List<CollateralOrder> rows(int accountId) {
        Backing backing = margins.backings().of(accountId);
        List<CollateralOrder> rows = new ArrayList<>(backing.contracts());
        for (Currency currency : Currency.values()) {
            if (backing.isCalled(currency)) {
                rows.add(new SetStressCall(accountId, currency, true));
            }
        }
        return rows;
    }

    /** Emits an account's rows of a state image, and returns how many. */
    int writeImage(int accountId) {
        Backing backing = margins.backings().of(accountId);
        if (backing == Backing.NONE) {
            return 0;
        }
        List<CollateralOrder> rows = rows(accountId);
        rows.forEach(this::emit);
        backing.guarantees().forEach(guarantees::emit);
        return rows.size() + backing.guarantees().size();
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("backings");
        guarantees.writeTo(writer);
        List<CollateralOrder> rows =
                followers.stream().mapToObj(this::rows).flatMap(List::stream).toList();
        writer.writeInt(rows.size());
        rows.forEach(row -> CollateralRows.writeOrder(writer, row));
    }

    /** Reads them after the marks and stress rules, and counts the requirements that depend on all three. */
    void readFrom(SnapshotReader reader) {
        reader.section("backings");
        guarantees.readFrom(reader);
        for (int left = reader.readInt(); left > 0; left--) {
            store(CollateralRows.readOrder(reader));
        }
        margins.beginNetting();
        margins.endRestore();
    }
}
