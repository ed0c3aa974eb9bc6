package org.calx.grid.market;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.market.contracts.ContractHedges;
import org.calx.grid.market.contracts.ContractNotices;
import org.calx.grid.methods.api.ContractApi.ContractGuarantee;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.methods.api.ContractApi.GuaranteeContract;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.FirmContract.Party;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.ContractValues;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.DamagesTest;
import org.calx.grid.state.parts.GridClock;
import org.calx.service.method.ApiException;

/** Keeps the security of firm contracts at what the curve requires. */
record ContractSecurities(
        GridClock clock,
        Customers customers,
        ContractValues contractValues,
        Table<FirmContract> contracts,
        ContractNotices contractNotices,
        GridJournal journal,
        ContractHedges hedges) {
    /** How long after a rejected hold the next one is tried. */
    static final long RETRY_S = Amounts.HOUR_S;

    /** A difference below one part in this many of the requirement moves no cash. */
    private static final long MIN_TRANSFER_ONE_IN = 100;

    private static final long MIN_GUARANTEE_MICROS = 100_000_000;
    private static final int MAX_GUARANTORS = 100;

    /** Asks for a party's cash, which may be an instalment, security, or both. */
    void hold(FirmContract contract, Party party, long rentMicros, long securityMicros) {
        party.requestHold(rentMicros, securityMicros);
        journal.requestHold(
                Escrow.Kind.CONTRACT,
                rentMicros > 0 ? Purpose.RENT : Purpose.BOND,
                Held.security(contract, party),
                party.pendingMicros);
    }

    /** Takes the exchange's answer to a party's hold. */
    void onHold(FirmContract contract, Party party, boolean isAccepted) {
        if (isAccepted) {
            Held security = Held.security(contract, party);
            journal.begin(GridEntryType.CONTRACT_HOLD, contract)
                    .during(security.period())
                    .hold(Purpose.RENT, party.accountId, security, party.pendingRentMicros)
                    .hold(Purpose.BOND, party.accountId, security, party.pendingMicros - party.pendingRentMicros)
                    .post();
        }
        party.finishHold();
    }

    /** Calls for what is missing, or returns what is not needed. */
    void adjust(FirmContract contract, ContractSide side, ContractValue value) {
        Party party = contract.party(side);
        if (party.pendingMicros > 0) {
            return;
        }
        long requiredMicros = value.requiredMicros(side);
        long missingMicros = requiredMicros - party.securityMicros() - value.titlesMicros(side);
        if (missingMicros > requiredMicros / MIN_TRANSFER_ONE_IN) {
            if (clock.nowS() >= party.callRetryS) {
                hold(contract, party, 0, missingMicros);
            }
            return;
        }
        if (party.callDueS != 0) {
            party.callDueS = 0;
        }
        long surplusMicros = Math.min(party.heldMicros - keptMicros(contract, side), -missingMicros);
        if (-missingMicros > requiredMicros / MIN_TRANSFER_ONE_IN && surplusMicros > 0) {
            journal.release(Purpose.BOND, Held.security(contract, party), surplusMicros);
            hedges.onReleased(contract);
        }
    }

    /** Whether the contract stays open because a replacement can still change what its default costs. */
    boolean awaitsCorrection(FirmContract contract) {
        return contract.hasUntestedGain(clock.nowS())
                || keptMicros(contract, ContractSide.BUYER) > 0
                || keptMicros(contract, ContractSide.PROVIDER) > 0;
    }

    /** The cash that a tender could take without its owner's signature. It causes no call, and a declared default does not wait for it. */
    private long keptMicros(FirmContract contract, ContractSide side) {
        DamagesTest test = contract.damagesTest;
        if (test == null
                || side != contract.defaulter && contract.isGainForCreditors
                || !test.isPending(clock.nowS(), contract.months.getLast().startS)
                || customers.account(contract.party(side).accountId).closeOut != null) {
            return 0;
        }
        return Math.min(test.depositMicros, contract.party(side).heldMicros);
    }

    /** Gives notice of a call, and asks for half as much, so that it takes what cash there is, such as rent that comes in. */
    void onRejectedCall(FirmContract contract, ContractSide side, long micros) {
        Party party = contract.party(side);
        party.callRetryS = clock.nowS() + RETRY_S;
        if (party.callDueS == 0) {
            party.callDueS = clock.nowS() + FirmContract.CURE_S;
            String state = side == ContractSide.BUYER ? "buyer_called" : "provider_called";
            contractNotices.both(contract, state, micros, party.callDueS);
        }
        if (micros / 2 > contractValues.of(contract).requiredMicros(side) / MIN_TRANSFER_ONE_IN) {
            hold(contract, party, 0, micros / 2);
        }
    }

    /**
     * Returns the security of both parties and their guarantors, except a deposit that waits for an investor.
     *
     * @param keptMicros what stays held of the provider's own cash
     */
    void releaseAll(FirmContract contract, long keptMicros) {
        Posting posting = journal.begin(GridEntryType.RELEASE, contract);
        long stayingMicros =
                contract.financing == FirmContract.Financing.DEPOSIT_WAITS ? contract.provider.heldMicros : keptMicros;
        for (Party party : List.of(contract.buyer, contract.provider)) {
            for (Held pocket : Held.allOf(contract, party)) {
                boolean isDeposit = party == contract.provider && pocket.accountId() == party.accountId;
                posting.release(Purpose.BOND, pocket, pocket.micros() - (isDeposit ? stayingMicros : 0));
            }
            party.endGuarantees();
            party.callDueS = 0;
        }
        posting.post();
        hedges.onReleased(contract);
    }

    /** Raises a third party's guarantee to an amount. A repeat changes nothing. */
    ContractGuarantee guarantee(int accountId, GuaranteeContract request) {
        FirmContract contract = Optional.ofNullable(contracts.get(request.contractId()))
                .filter(found -> found.isTendered() && found.state == FirmContractState.ACTIVE)
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("there is no active contract " + request.contractId()));
        Party party = contract.party(request.side());
        Party other = party == contract.buyer ? contract.provider : contract.buyer;
        if (accountId == party.accountId || other.involves(accountId)) {
            throw GridErrors.WRONG_STATE.because("a guarantor is a third party, and backs only one side");
        }
        long heldMicros = party.guaranteesMicros.getOrDefault(accountId, 0L);
        long addedMicros = Amounts.micros("amount", request.amount()) - heldMicros;
        if (addedMicros != party.pendingGuaranteesMicros.getOrDefault(accountId, 0L)) {
            if (addedMicros < MIN_GUARANTEE_MICROS || party.pendingGuaranteesMicros.containsKey(accountId)) {
                throw ApiException.invalid("amount", "must be at least 100 above your guarantee, once that is held");
            }
            if (heldMicros == 0 && party.guaranteesMicros.size() >= MAX_GUARANTORS) {
                throw GridErrors.LIMIT_REACHED.because("a party has at most " + MAX_GUARANTORS + " guarantors");
            }
            party.pendingGuaranteesMicros.put(accountId, addedMicros);
            journal.requestHold(
                    Escrow.Kind.CONTRACT, Purpose.BOND, Held.guarantee(contract, party, accountId), addedMicros);
        }
        return new ContractGuarantee(Amounts.decimal(heldMicros), Amounts.decimal(addedMicros));
    }

    /** Takes the exchange's answer to a guarantor's hold. */
    void onGuarantee(FirmContract contract, int accountId, boolean isAccepted) {
        Party party = contract.buyer.involves(accountId) ? contract.buyer : contract.provider;
        long micros = party.pendingGuaranteesMicros.remove(accountId);
        if (isAccepted) {
            journal.confirmHold(Purpose.BOND, Held.guarantee(contract, party, accountId), micros);
        }
    }
}
