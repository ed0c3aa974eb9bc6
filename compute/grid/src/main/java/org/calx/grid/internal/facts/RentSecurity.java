package org.calx.grid.internal.facts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.FirmContract.Financing;
import org.calx.grid.money.Bills;
import org.calx.grid.money.ContractDamages;
import org.calx.grid.money.Escrow;
import org.calx.grid.state.Grid;
import org.calx.service.internal.facts.ComputeFacts.DepositPayout;
import org.calx.service.internal.facts.ComputeFacts.LeftDeposit;
import org.calx.service.internal.facts.ComputeFacts.RevenueQuery;

/**
 * A defaulted provider's deposit as security for the rent that it has sold. The finance service decides the amount, because it also
 * collects from the provider's cash.
 */
public record RentSecurity(Grid grid, Escrow escrow) {
    /** Notes which contracts are financed, makes the payouts, and returns the deposits that still wait for one. */
    public Optional<List<LeftDeposit>> sync(RevenueQuery query) {
        query.payouts().orElse(List.of()).forEach(this::pay);
        Set<Long> followed = Set.copyOf(query.leases());
        List<FirmContract> contracts = grid.contracts.open().stream()
                .filter(contract -> followed.contains(contract.id))
                .toList();
        contracts.stream()
                .filter(contract -> contract.financing == Financing.NONE)
                .forEach(contract -> grid.changed(contract).financing = Financing.FOLLOWED);
        return Optional.of(contracts.stream()
                        .filter(contract -> contract.financing == Financing.DEPOSIT_WAITS)
                        .map(contract -> new LeftDeposit(contract.id, contract.provider.heldMicros))
                        .toList())
                .filter(deposits -> !deposits.isEmpty());
    }

    private void pay(DepositPayout payout) {
        grid.contracts
                .find(payout.contract())
                .filter(contract -> contract.financing == Financing.DEPOSIT_WAITS)
                .ifPresent(contract -> {
                    grid.changed(contract).financing = Financing.PAID_OUT;
                    new ContractDamages(grid, escrow, new Bills(grid))
                            .payInvestor(contract, payout.account(), payout.micros());
                });
    }
}
