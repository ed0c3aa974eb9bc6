package org.calx.grid.internal.facts;

import org.calx.grid.internal.api.ContractApi;
import org.calx.grid.internal.api.ContractApi.FirmContractState;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.ModelCurve;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.internal.facts.MoneyAtStake;

/** Counts the coming hours whose rent, security or damages follow a product's price. */
public record RentedStake(Grid grid) {
    /** Those of firm contracts and firm leases. */
    public MoneyAtStake total() {
        MoneyAtStake.Sum sum = new MoneyAtStake.Sum();
        for (FirmContract contract : grid.contracts.open()) {
            contract.months.stream()
                    .filter(month -> month.cancelledBy == null && contract.state != FirmContractState.PENDING)
                    .forEach(month -> add(sum, contract.model, contract.gpus, month.startS, month.endS));
        }
        for (Lease lease : grid.leases.open()) {
            if (lease.isLive()
                    && grid.leases
                            .find(lease.contract())
                            .filter(first -> !first.agreedCurveMicros.isEmpty())
                            .isPresent()) {
                add(sum, lease.model, lease.units, lease.startS, lease.endS);
            }
        }
        return sum.total();
    }

    private void add(MoneyAtStake.Sum sum, String model, long gpus, long fromS, long toS) {
        ModelCurve.product(grid, model)
                .ifPresent(product -> sum.addHours(product.spec.productId(), gpus, Math.max(grid.nowS(), fromS), toS));
    }
}
