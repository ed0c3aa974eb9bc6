package org.calx.grid.market;

import java.util.Comparator;
import java.util.List;
import org.calx.annotation.Internal;
import org.calx.grid.market.contracts.ContractNotices;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.money.ContractDamages;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.FirmContract.Month;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.ContractValues;

/** Settles the two-way contracts of an account whose default is declared. */
@Internal
public record ContractCloseOuts(
        ContractValues contractValues,
        Table<Lease> leases,
        Table<FirmContract> contractTable,
        ContractNotices contractNotices,
        FirmContracts contracts,
        ContractSecurities securities,
        ContractDamages damages) {
    /** The contracts that a close-out of an account would settle. */
    public List<FirmContract> running(int accountId) {
        return contractTable.open().stream()
                .filter(contract -> contract.isOpen() && contract.isTwoWay && contract.hasUnpaidMonths())
                .filter(contract -> contract.accountId == accountId
                        || contract.provider.accountId == accountId && contract.runOnS == 0)
                .toList();
    }

    /** The account's missed instalments, and the security for which it has been called in vain. */
    public long calledMicros(int accountId) {
        long micros = 0;
        for (FirmContract contract : running(accountId)) {
            ContractValue value = contractValues.of(contract);
            ContractSide side = contract.sideOf(accountId);
            FirmContract.Party party = contract.party(side);
            if (party.callDueS != 0) {
                long securedMicros = party.securityMicros() + party.pendingMicros + value.titlesMicros(side);
                micros += Math.max(0, value.requiredMicros(side) - securedMicros);
            }
            if (side == ContractSide.BUYER && contract.paymentDueS != 0 && party.pendingRentMicros == 0) {
                micros += value.instalmentMicros(contract.months.stream()
                        .filter(Month::isUnpaid)
                        .findFirst()
                        .orElseThrow());
            }
        }
        return micros;
    }

    /** The damages of a close-out now, less the account's deposits and its guarantors'. */
    public long costMicros(int accountId) {
        return running(accountId).stream()
                .mapToLong(contract -> damagesMicros(contract, accountId)
                        - contract.party(contract.sideOf(accountId)).securityMicros())
                .sum();
    }

    private long damagesMicros(FirmContract contract, int accountId) {
        ContractValue value = contractValues.of(contract);
        ContractSide side = contract.sideOf(accountId);
        return value.isPriced() ? Math.max(0, value.lossMicros(side, Month::isUnpaid)) : value.depositMicros(side);
    }

    /** Says what a close-out now would do to each contract. */
    public List<String> describe(int accountId) {
        return running(accountId).stream()
                .map(contract -> (ends(contract, accountId)
                                ? "end contract %d, with damages of %s"
                                : keepsPrice(contract)
                                        ? "take the deposit of contract %d, which keeps its price"
                                        : "end the fixed price of contract %d, with damages of %s")
                        .formatted(contract.id, Amounts.decimal(damagesMicros(contract, accountId))))
                .toList();
    }

    private static boolean ends(FirmContract contract, int defaulterId) {
        return contract.accountId == defaulterId || contract.cureDueS != 0;
    }

    private boolean keepsPrice(FirmContract contract) {
        return contract.isGainForCreditors && contractValues.of(contract).riseMicros(Month::isUnpaid) < 0;
    }

    /** Settles all at one price, the defaulter's losses first, so that its gains net against them. Returns false while a hold is unanswered. */
    boolean closeOut(Account defaulter) {
        int accountId = defaulter.accountId;
        List<FirmContract> open = running(accountId).stream()
                .filter(contract -> !defaulter.closeOut.keptContractIds.contains(contract.id))
                .sorted(Comparator.comparingLong(
                        contract -> contractValues.of(contract).riseMicros(Month::isUnpaid)
                                * (contract.accountId == accountId ? 1 : -1)))
                .toList();
        if (open.stream().anyMatch(contract -> contract.buyer.isWaiting() || contract.provider.isWaiting())) {
            return false;
        }
        for (FirmContract contract : open) {
            ContractValue value = contractValues.of(contract);
            if (contract.accountId == accountId) {
                contracts.terminate(contract, ContractSide.BUYER, "the venue has declared the buyer's default");
            } else if (contract.cureDueS != 0) {
                contracts.terminate(contract, ContractSide.PROVIDER, "the venue has declared the provider's default");
            } else if (keepsPrice(contract)) {
                defaulter.closeOut.keptContractIds.add(contract.id);
                // The buyer has no loss to secure, so the deposit goes to the creditors.
                contract.provider.depositPercent = 0;
            } else if (value.isPriced()) {
                runOn(contract, value);
            }
            contracts.retry(contract, accountId);
        }
        return true;
    }

    /** At the index the unpaid months are worth nothing to either side, so they need no security and the buyer may leave. */
    private void runOn(FirmContract contract, ContractValue value) {
        List<Month> unpaid = contract.months.stream().filter(Month::isUnpaid).toList();
        // A month of which hours are resold keeps its price, on which the resale rests.
        List<Month> repriced =
                unpaid.stream().filter(month -> month.resoldUnitS == 0).toList();
        long riseMicros = value.riseMicros(repriced::contains);
        long gainMicros = damages.closeOut(contract, ContractSide.PROVIDER, riseMicros, 0);
        contract.addRecourse(gainMicros);
        contract.runOnRentMicros = value.rentMicros(Month::isUnpaid) - gainMicros;
        contract.runOnS = unpaid.getFirst().startS;
        contract.pricing = ContractPricing.INDEX;
        contract.priceMicros = contract.basisMicros;
        repriced.forEach(month -> month.priceMicros = null);
        Lease lot = leases.get(contract.id);
        lot.begin(lot.startS, value.grossPriceMicros(unpaid.getFirst()));
        if (contract.paymentDueS != 0) {
            unpaid.getFirst().priceMicros = lot.priceMicros();
        }
        contract.buyer.depositPercent = 0;
        contract.provider.depositPercent = 0;
        // The paid months keep their price, so a rise on them stays secured.
        long keptMicros =
                Math.clamp(value.riseMicros(month -> !repriced.contains(month)), 0, contract.provider.heldMicros);
        securities.releaseAll(contract, keptMicros);
        contract.reason =
                "closed out in the provider's default, for %s to the %s; the machines run on at the index until the buyer terminates"
                        .formatted(
                                Amounts.decimal(Math.max(riseMicros, gainMicros)),
                                riseMicros > 0 ? "buyer" : "provider's creditors");
        contractNotices.both(contract, "runs_on", Math.max(riseMicros, gainMicros), 0);
    }
}
