package org.calx.grid.market;

import org.calx.grid.api.GridErrors;
import org.calx.grid.internal.ContractApi.FirmContractState;
import org.calx.grid.internal.FirmContract;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;

/** What firm contracts change about ordinary leases. */
record ContractRules(Grid grid) {
    /** Binds the provider of a converted lease. The rent is held whole, and damages are claimed from the provider's cash. */
    void makeFirm(Lease converted, long basisMicros) {
        FirmContract contract = new FirmContract();
        contract.id = converted.id;
        contract.state = FirmContractState.ACTIVE;
        contract.accountId = converted.accountId;
        contract.buyer.accountId = converted.accountId;
        contract.provider.accountId = converted.seller;
        contract.clusterId = converted.clusterId;
        contract.model = converted.model;
        contract.gpus = converted.units;
        contract.priceMicros = converted.priceMicros();
        contract.basisMicros = basisMicros;
        FirmContract.Month month = new FirmContract.Month();
        month.startS = converted.startS;
        month.endS = converted.endS;
        month.priceMicros = contract.priceMicros;
        month.leaseId = converted.id;
        contract.months.add(month);
        grid.contracts.add(contract);
    }

    /** A brief outage must not free a buyer from a price that has become high. */
    void requireReleasable(Lease lease) {
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract != null && contract.isSecured()) {
            throw GridErrors.WRONG_STATE.because("the hours of contract " + contract.id
                    + " cannot be released; lost hours earn credits, and unwanted ones can be sold in the lease book");
        }
    }

    /** A defaulter must not rent again at the lower price before it has paid. */
    void requireNoClaim(int accountId) {
        Account account = grid.accounts.get(accountId);
        if (account != null && account.hasContractClaims && account.owedMicros > 0) {
            throw GridErrors.WRONG_STATE.because("the account owes " + Amounts.decimal(account.owedMicros)
                    + " after a default; pay that in, and allow the service to hold it");
        }
    }
}
