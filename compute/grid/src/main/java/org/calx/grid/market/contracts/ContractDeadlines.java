package org.calx.grid.market.contracts;

import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.FirmContract.Party;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.service.ServiceRuntime;

/** Stops a party's deadlines while the venue has restricted or frozen its account. */
public record ContractDeadlines(GridClock clock, ServiceRuntime runtime, Customers customers) {
    /** Moves them by the time since the last call. Call it before any of them is enforced. */
    public void postpone(FirmContract contract) {
        for (ContractSide side : ContractSide.values()) {
            Party party = contract.party(side);
            boolean isBuyer = side == ContractSide.BUYER;
            if (party.pausedS != 0) {
                long elapsedS = clock.nowS() - party.pausedS;
                party.callDueS = later(party.callDueS, elapsedS);
                contract.paymentDueS = later(contract.paymentDueS, isBuyer ? elapsedS : 0);
                contract.cureDueS = later(contract.cureDueS, isBuyer ? 0 : elapsedS);
                party.pausedS = 0;
            }
            boolean hasDeadline = party.callDueS != 0 || (isBuyer ? contract.paymentDueS : contract.cureDueS) != 0;
            if (hasDeadline && isExcused(party.accountId)) {
                party.pausedS = clock.nowS();
            }
        }
    }

    private static long later(long dueS, long elapsedS) {
        return dueS == 0 ? 0 : dueS + elapsedS;
    }

    /** An account that is in default at the exchange could not pay without the restriction either. */
    private boolean isExcused(int accountId) {
        var venue = runtime.venue();
        return !customers.isActive(accountId)
                && venue.accounts().find(accountId).filter(venue::isInDefault).isEmpty();
    }
}
