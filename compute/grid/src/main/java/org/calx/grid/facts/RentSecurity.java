package org.calx.grid.facts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.money.ContractDamages;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.FirmContract.Financing;
import org.calx.grid.state.Table;
import org.calx.service.facts.ComputeFacts.DepositPayout;
import org.calx.service.facts.ComputeFacts.LeftDeposit;
import org.calx.service.facts.ComputeFacts.RevenueQuery;

/**
 * A defaulted provider's deposit as security for the rent that it has sold. The finance service decides the amount, because it also
 * collects from the provider's cash.
 */
public record RentSecurity(Table<FirmContract> contracts, ContractDamages damages) {
    /** Notes which contracts are financed, makes the payouts, and returns the deposits that still wait for one. */
    public Optional<List<LeftDeposit>> sync(RevenueQuery query) {
        query.payouts().orElse(List.of()).forEach(this::pay);
        Set<Long> followed = Set.copyOf(query.leases());
        List<FirmContract> financed = contracts.open().stream()
                .filter(contract -> followed.contains(contract.id))
                .toList();
        financed.stream()
                .filter(contract -> contract.financing == Financing.NONE)
                .forEach(contract -> contract.financing = Financing.FOLLOWED);
        return Optional.of(financed.stream()
                        .filter(contract -> contract.financing == Financing.DEPOSIT_WAITS)
                        .map(contract -> new LeftDeposit(contract.id, contract.provider.heldMicros))
                        .toList())
                .filter(deposits -> !deposits.isEmpty());
    }

    private void pay(DepositPayout payout) {
        contracts
                .find(payout.contract())
                .filter(contract -> contract.financing == Financing.DEPOSIT_WAITS)
                .ifPresent(contract -> {
                    contract.financing = Financing.PAID_OUT;
                    damages.payInvestor(contract, payout.account(), payout.micros());
                });
    }
}
