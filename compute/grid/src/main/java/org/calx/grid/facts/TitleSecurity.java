package org.calx.grid.facts;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.ContractStatement;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Table;
import org.calx.service.ServiceRuntime;
import org.calx.service.facts.ComputeFacts.ContractParties;
import org.calx.service.facts.ComputeFacts.PledgedTitles;
import org.calx.service.facts.ComputeFacts.TitleClaim;
import org.calx.service.method.ApiJson;

/** Titles as a firm contract's security. The finance service keeps and sells them; this one counts them, and says what they owe. */
public record TitleSecurity(ServiceRuntime runtime, Table<FirmContract> contracts) {
    /** Vouches for the parties of a contract that titles can secure. */
    public ContractStatement statement(FirmContract contract, int accountId) {
        if (contract.state != FirmContractState.ACTIVE || !contract.hasUnpaidMonths()) {
            throw GridErrors.WRONG_STATE.because("titles secure only the unpaid months of an active contract");
        }
        int otherId = accountId == contract.accountId ? contract.provider.accountId : contract.accountId;
        String text = ApiJson.MAPPER.writeValueAsString(new ContractParties(contract.id, accountId, otherId));
        return new ContractStatement(text, runtime.attest(ContractParties.KIND, text));
    }

    /** Counts the titles that can still be needed, and returns the final claims on the others. */
    public List<TitleClaim> sync(List<PledgedTitles> pledges) {
        return pledges.stream().flatMap(pledge -> sync(pledge).stream()).toList();
    }

    private Optional<TitleClaim> sync(PledgedTitles pledge) {
        FirmContract contract = contracts.find(pledge.contract()).orElse(null);
        if (contract == null) {
            // A restore has lost it.
            return Optional.of(new TitleClaim(pledge.loan(), 0));
        }
        ContractSide side = contract.sideOf(pledge.account());
        FirmContract.Party party = contract.party(side);
        FirmContract.Titles titles = party.titles.getOrDefault(pledge.loan(), new FirmContract.Titles());
        if (contract.isClosed || contract.runOnS != 0 || side == ContractSide.BUYER && !contract.hasUnpaidMonths()) {
            return Optional.of(new TitleClaim(pledge.loan(), titles.claimedMicros));
        }
        if (titles.agreedMicros != pledge.agreedMicros() || titles.workingMicros != pledge.workingMicros()) {
            titles.agreedMicros = pledge.agreedMicros();
            titles.workingMicros = pledge.workingMicros();
            party.titles.put(pledge.loan(), titles);
        }
        return Optional.empty();
    }
}
