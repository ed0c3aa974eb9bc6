package org.calx.acceptance.simulator.venue.rent;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Quiet;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.parts.DamagesTest;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Pocket;

/** What is held under a firm contract: instalments, deposits, calls and guarantees. */
record SecurityRules(Commit commit, FirmContract before, FirmContract contract) {
    private static final String HOLD = "grid.contract_hold";
    private static final String SECURITY = "wrong-security";

    private ContractTerms terms() {
        return new ContractTerms(commit, contract);
    }

    void check() {
        for (ContractSide side : ContractSide.values()) {
            FirmContract.Party old = before.party(side);
            FirmContract.Party party = contract.party(side);
            boolean isAnswered = commit.unexplainedMicros(
                            GridEntryType.CONTRACT_HOLD, contract, Commit.OWN, party.accountId, party.accountId)
                    > 0;
            commit.expectHold(GridEntryType.CONTRACT_HOLD, contract, party.accountId, old.pendingMicros);
            if (party.pendingMicros > 0 && (isAnswered || party.pendingMicros != old.pendingMicros)) {
                checkRequest(side);
            }
            commit.requireEqual(SECURITY, contract, party.heldMicros, heldMicros(party.accountId));
            if (!contract.isClosed && releasedMicros(party.accountId) > 0) {
                commit.requireEqual(SECURITY, contract, party.heldMicros, keptMicros(side));
            }
            checkGuarantees(old, party);
            checkOrderOfPayers(party);
        }
        checkMonths();
        if (contract.isClosed) {
            new HoldRules(commit).requireEmpty(contract);
        }
    }

    private long heldMicros(int accountId) {
        return commit.store.heldMicros(GridDeals.of(contract), pocket -> pocket.accountId() == accountId);
    }

    private long releasedMicros(int accountId) {
        return GridStore.sumMicros(
                commit.entries(GridEntryType.RELEASE, contract),
                leg -> leg.from().accountId() == accountId);
    }

    private void checkRequest(ContractSide side) {
        FirmContract.Party party = contract.party(side);
        Predicate<FirmContract.Month> isLater = month -> month != contract.months.getFirst();
        long micros = 0;
        if (party.pendingRentMicros > 0) {
            micros = terms().instalmentMicros(contract.months.stream()
                    .filter(FirmContract.Month::isUnpaid)
                    .findFirst()
                    .orElseThrow());
        }
        if (contract.state == FirmContractState.PENDING && side == ContractSide.BUYER) {
            micros += ContractTerms.percent(terms().sum(isLater, terms()::rentMicros), party.depositPercent)
                    + Math.max(0, -terms().riseMicros(isLater));
        } else if (contract.state == FirmContractState.PENDING) {
            micros = terms().depositMicros(side) + party.upfrontMicros;
        } else if (party.pendingRentMicros == 0) {
            // A rejected call is followed by one of half as much.
            long halfMicros = before.party(side).pendingMicros / 2;
            micros = party.pendingMicros == halfMicros ? halfMicros : terms().ownCashMicros(side) - party.heldMicros;
        }
        commit.requireEqual(HOLD, contract, party.pendingMicros, micros);
    }

    /** What stays of a party's cash after a release. */
    private long keptMicros(ContractSide side) {
        if (side == ContractSide.PROVIDER && contract.defaulter == side && contract.runOnS == 0) {
            // A defaulter's cash waits for the last credits, and for the buyer of its rent.
            return contract.provider.heldMicros + releasedMicros(contract.provider.accountId);
        }
        if (contract.financing == FirmContract.Financing.DEPOSIT_WAITS) {
            return 0;
        }
        if (before.runOnS == 0 && contract.runOnS > commit.nowS && side == ContractSide.PROVIDER) {
            return Math.max(0, terms().riseMicros(month -> !month.isUnpaid() || month.resoldUnitS > 0));
        }
        DamagesTest test = contract.damagesTest;
        boolean mayBeCorrected = test != null
                && side == contract.defaulter
                && test.isPending(commit.nowS, contract.months.getLast().startS)
                && commit.store.account(contract.party(side).accountId).closeOut == null;
        long micros = Math.max(0, terms().ownCashMicros(side));
        return mayBeCorrected ? Math.max(micros, test.depositMicros) : micros;
    }

    private void checkGuarantees(FirmContract.Party old, FirmContract.Party party) {
        old.pendingGuaranteesMicros.forEach(
                (id, micros) -> commit.expectHold(GridEntryType.CONTRACT_HOLD, contract, id, micros));
        party.pendingGuaranteesMicros.forEach((id, micros) -> commit.require(
                HOLD,
                contract,
                old.pendingGuaranteesMicros.containsKey(id)
                        || commit.shown.wasNamed(heldMicros(id) + micros, "guarantee_contract"),
                "asks a guarantor for what nobody named"));
        boolean isOver = contract.isClosed
                || contract.runOnS != before.runOnS
                || contract.financing == FirmContract.Financing.DEPOSIT_WAITS;
        old.guaranteesMicros
                .keySet()
                .forEach(
                        id -> commit.requireEqual(SECURITY, contract, isOver ? heldMicros(id) : releasedMicros(id), 0));
    }

    /** Guarantors pay only once their party's own cash is gone, and it owes only what both have left. */
    private void checkOrderOfPayers(FirmContract.Party party) {
        Stream.of(GridEntryType.DAMAGES, GridEntryType.CLOSE_OUT, GridEntryType.INDEX_ADJUSTMENT)
                .flatMap(type -> commit.entries(type, contract))
                .flatMap(entry -> entry.legs().stream())
                .filter(leg -> !"security".equals(leg.from().name())
                        && !"set_off".equals(leg.purpose())
                        && !leg.from().equals(leg.to())
                        && commit.payerId(GridDeals.of(contract), leg.from()) == party.accountId)
                .forEach(leg -> {
                    long leftMicros = party.heldMicros
                            + releasedMicros(party.accountId)
                            + (leg.from().isOwed() ? ContractTerms.guaranteedMicros(party) : 0);
                    commit.requireEqual("security-unused", contract, leftMicros, 0);
                });
    }

    /** A month has the agreed price, or that of the day on which it is fixed, and its instalment goes to its leases. */
    private void checkMonths() {
        long dueMicros = 0;
        for (int index = 0; index < contract.months.size(); index++) {
            FirmContract.Month old = before.months.isEmpty() ? new FirmContract.Month() : before.months.get(index);
            FirmContract.Month month = contract.months.get(index);
            if (month.priceMicros != null && !month.priceMicros.equals(old.priceMicros)) {
                commit.requireEqual(
                        "wrong-price",
                        contract,
                        month.priceMicros,
                        contract.pricing == ContractPricing.FIXED
                                ? contract.priceMicros
                                : Vat.grossMicros(contract, terms().replacementMicros(month)));
            }
            dueMicros += contract.isTendered() && month.leaseId != old.leaseId ? terms().instalmentMicros(month) : 0;
        }
        Pocket security = Pocket.held(GridDeals.of(contract), "security", contract.accountId);
        commit.requireEqual(
                "grid.funding",
                contract,
                GridStore.sumMicros(
                        commit.entries.stream(),
                        leg -> leg.kind() == Leg.Kind.MOVE && leg.from().equals(security)),
                dueMicros);
        if (before.months.isEmpty()
                && contract.isTendered()
                && commit.store.tenders.get(contract.tenderId).replacedId == 0) {
            long basisMicros = contract.pricing == ContractPricing.FIXED
                    ? Vat.netMicros(contract, contract.priceMicros) - terms().meanCurveMicros(0)
                    : contract.priceMicros;
            commit.requireEqual("wrong-basis", contract, contract.basisMicros, basisMicros);
        }
    }

    /** Each party that has not failed a call secures what is required, or did so until a change within the market's last round. */
    void checkAtRest() {
        for (ContractSide side : ContractSide.values()) {
            if (isAdjustable(side)) {
                long micros = dueMicros(side);
                long bandMicros = bandMicros(side);
                commit.requireWithin(
                        SECURITY, contract, contract.party(side).heldMicros, micros - bandMicros, micros + bandMicros);
            }
        }
    }

    private boolean isAdjustable(ContractSide side) {
        FirmContract.Party party = contract.party(side);
        return contract.state == FirmContractState.ACTIVE
                && contract.runOnS == 0
                && contract.paymentDueS == 0
                && commit.store.parts(contract.id).anyMatch(Lease::isLive)
                && party.callDueS == 0
                && party.callRetryS + Quiet.ROUND.toSeconds() <= commit.nowS;
    }

    private long dueMicros(ContractSide side) {
        return Math.max(0, terms().ownCashMicros(side));
    }

    /** A difference of 1 % moves no cash, and the requirement of a running month changes a little between two rounds. */
    private long bandMicros(ContractSide side) {
        return terms().requiredMicros(side) / (ShownTerms.WHOLE_PERCENT - 1);
    }
}
