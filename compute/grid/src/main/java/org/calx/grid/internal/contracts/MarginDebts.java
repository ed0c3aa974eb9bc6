package org.calx.grid.internal.contracts;

import org.calx.api.event.ExchangeEvent;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.Transactions;
import org.calx.model.Currency;
import org.calx.service.ServiceRuntime;
import org.calx.view.AccountView;
import org.calx.view.VenueMirror;

/** What the clearing house has advanced against a firm contract, by accepting it as margin in place of cash. */
public record MarginDebts(Transactions transactions, ServiceRuntime runtime, Currency currency) {
    /** Returns what a party owes the clearing house beyond its collateral and its deposit; 0 unless the contract counts as its margin. */
    public long micros(FirmContract contract, FirmContract.Party party) {
        VenueMirror venue = runtime.venue();
        if (venue.accounts().backings().contracts().stream()
                .noneMatch(row -> row.contractId() == contract.id && row.accountId() == party.accountId)) {
            return 0;
        }
        AccountView account = venue.accounts().get(party.accountId);
        long waterfallMicros = venue.obligations().declaredDefaults().stream()
                .filter(row -> row.accountId() == party.accountId && row.currency() == currency)
                .mapToLong(ExchangeEvent.DefaultDeclared::unrecoveredMicros)
                .sum();
        // Another contract may have paid in this same transaction.
        long incomingMicros = transactions
                .sql()
                .number(
                        "SELECT SUM(micros) FROM calx_payment WHERE state = 'SENT' AND to_account + 0 = ?",
                        party.accountId);
        long ownMicros =
                account.equityMicros(currency) + account.collateral().countedMicros(currency) + party.heldMicros;
        return Math.max(0, waterfallMicros - ownMicros - incomingMicros);
    }
}
