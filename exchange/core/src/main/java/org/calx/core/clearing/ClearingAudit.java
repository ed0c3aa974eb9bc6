package org.calx.core.clearing;

import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Margins;
import org.calx.core.position.Positions;
import org.calx.core.position.Recount;
import org.calx.core.reference.Instruments;
import org.calx.model.Currency;

/** Counts balances, positions, open values and equity from scratch, and has margins do the same. Between commands only; allocates. */
final class ClearingAudit {
    private final int maxAccounts;
    private final Instruments instruments;
    private final Positions positions;
    private final Ledger ledger;
    private final Margins margins;
    private final Funds funds;
    private final Payments payments;

    ClearingAudit(
            int maxAccounts,
            Instruments instruments,
            Positions positions,
            Ledger ledger,
            Margins margins,
            Funds funds,
            Payments payments) {
        this.maxAccounts = maxAccounts;
        this.instruments = instruments;
        this.positions = positions;
        this.ledger = ledger;
        this.margins = margins;
        this.funds = funds;
        this.payments = payments;
    }

    void check(Variation variation) {
        for (int code = 0; code < Currency.count(); code++) {
            checkMoney(Currency.of(code), variation.advancedMicros(Currency.of(code)));
        }
        for (int id = 1; id <= instruments.highestId(); id++) {
            VariationRun run = variation.run(id);
            checkPositions(id, run == null ? 0 : run.movedMicros());
        }
        margins.audit();
    }

    private void checkMoney(Currency currency, long advancedMicros) {
        Recount.check(0, ledger.sumMicros(currency), "sum of balances", currency.ordinal());
        long clearing = ledger.balanceMicros(HouseAccount.CLEARING, currency);
        Recount.check(-advancedMicros, clearing, "clearing account", currency.ordinal());
        long waiting = ledger.balanceMicros(HouseAccount.WITHDRAWALS, currency);
        Recount.check(payments.waitingMicros(currency), waiting, "withdrawals that wait", currency.ordinal());
        long[] unrealised = unrealisedMicros(currency);
        for (int id = 1; id <= maxAccounts; id++) {
            if (!margins.backlog().isStale(id)) {
                long equity = ledger.balanceMicros(id, currency) + unrealised[id];
                Recount.check(equity, funds.equityMicros(id, currency), "equity of account", id);
            }
        }
    }

    private long[] unrealisedMicros(Currency currency) {
        long[] unrealised = new long[maxAccounts + 1];
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                if (margins.rates().currency(id) == currency && !instruments.isPremiumStyle(id)) {
                    long price = instruments.prices().valuationMicros(id);
                    long worth = margins.rates().valueMicros(id, positions.lots(row), price);
                    unrealised[positions.accountId(row)] += worth - positions.openValueMicros(row);
                }
            }
        }
        return unrealised;
    }

    private void checkPositions(int instrumentId, long movedMicros) {
        long lots = 0;
        long openValue = 0;
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            lots += positions.lots(row);
            openValue += positions.openValueMicros(row);
        }
        Recount.check(0, lots, "sum of positions in instrument", instrumentId);
        Recount.check(movedMicros, openValue, "sum of open values in instrument", instrumentId);
    }
}
