package org.calx.core.clearing;

import org.calx.core.clearing.internal.SettledGains;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Margins;
import org.calx.margin.internal.Guarantee;
import org.calx.model.Currency;

/** What accounts have: their cash, what they have gained since the last settlement, and what their collateral counts for. */
final class Funds {
    private final Ledger ledger;
    private final Margins margins;
    private final CollateralRegister collateral;
    final PaymentTerms terms;
    final AccountStanding standing = new AccountStanding(this);
    final SettledGains[] gains = new SettledGains[Currency.count()];

    Funds(Ledger ledger, Margins margins, CollateralRegister collateral, ExchangeEvents events) {
        this.ledger = ledger;
        this.margins = margins;
        this.collateral = collateral;
        terms = new PaymentTerms(events);
        for (Currency currency : Currency.values()) {
            gains[currency.ordinal()] = new SettledGains(currency, events, id -> margins.backings()
                    .of(id)
                    .unfundedMicros(currency, standing.debtMicros(id, currency)));
        }
    }

    /** An account's settled and unsettled gains, as far as the losses behind them are unpaid and exceed the house's capital. */
    long unpaidGainsMicros(int accountId, Currency currency) {
        SettledGains settled = gains[currency.ordinal()];
        if (!settled.hasOverdrawn()) {
            return 0;
        }
        long netMicros = settled.netMicros(accountId) + Math.max(0, margins.unrealisedMicros(accountId, currency));
        return netMicros <= 0 ? 0 : Math.clamp(settled.unpaidMicros() - freeCapitalMicros(currency), 0, netMicros);
    }

    /** Cash plus the value of all positions at their valuation prices since the last settlement. */
    long equityMicros(int accountId, Currency currency) {
        return Math.addExact(ledger.balanceMicros(accountId, currency), margins.unrealisedMicros(accountId, currency));
    }

    /** The house's capital that no line has set aside. */
    long freeCapitalMicros(Currency currency) {
        return ledger.balanceMicros(HouseAccount.CAPITAL, currency)
                - margins.backings().of(Guarantee.HOUSE).givenMicros(currency);
    }

    /** Equity with contracts' secured gains, and without an overdraft that options are certain to repay. */
    private long securedEquityMicros(int accountId, Currency currency) {
        long micros = equityMicros(accountId, currency)
                + margins.backings().of(accountId).gainMicros(currency);
        return micros >= 0 ? micros : Math.min(0, micros + margins.certainGainMicros(accountId, currency));
    }

    /** What covers margin: secured equity, and what the account's collateral counts for. */
    long coverMicros(int accountId, Currency currency) {
        return Math.addExact(securedEquityMicros(accountId, currency), collateral.countedMicros(accountId, currency));
    }

    /** The same once the account must hold something for the product. */
    long coverMicros(int accountId, Currency currency, int productId) {
        long counted = collateral.countedMicros(accountId, currency, productId);
        return Math.addExact(securedEquityMicros(accountId, currency), counted);
    }

    /** What the account has to pay in: what its margin is not covered by, or what it owes in cash if that is more. Not above 0 for nothing. */
    long missingMicros(int accountId, Currency currency) {
        long uncovered = margins.requirementMicros(accountId, currency) - coverMicros(accountId, currency);
        return Math.max(uncovered, -securedEquityMicros(accountId, currency));
    }

    /** The first currency in which the account has to pay in something; null for none. */
    Currency uncovered(int accountId) {
        for (int code = 0; code < Currency.count(); code++) {
            if (missingMicros(accountId, Currency.of(code)) > 0) {
                return Currency.of(code);
            }
        }
        return null;
    }

    /** Whether margin would be covered, and nothing owed, if the account had paid so much. */
    private boolean canPay(int accountId, Currency currency, long amountMicros, long requiredMicros) {
        long equity = equityMicros(accountId, currency) - amountMicros;
        long cash = ledger.balanceMicros(accountId, currency) - amountMicros;
        long counted = collateral.countedWithCashMicros(accountId, currency, cash);
        return equity >= 0 && equity + counted >= requiredMicros;
    }

    /** What an account can pay without lacking anything of what it must hold; gains are not paid out before they are settled and due. */
    long freeMicros(int accountId, Currency currency) {
        return freeMicros(accountId, currency, margins.requirementMicros(accountId, currency));
    }

    /** What may leave by the account's own choice: stress margin and gains under review stay too. */
    long withdrawableMicros(int accountId, Currency currency) {
        return freeMicros(accountId, currency, margins.retainedMicros(accountId, currency));
    }

    private long freeMicros(int accountId, Currency currency, long grossMicros) {
        long requiredMicros =
                Math.max(0, grossMicros - margins.backings().of(accountId).gainMicros(currency));
        long cash = ledger.balanceMicros(accountId, currency) - terms.heldMicros(accountId, currency);
        long equity = equityMicros(accountId, currency);
        if (collateral.countedMicros(accountId, currency) == 0) {
            return Math.min(equity - requiredMicros, cash);
        }
        // Less cash may let less of the collateral count: halving finds the most that can go.
        long paid = 0;
        long refused = Math.min(cash, equity) + 1;
        while (refused - paid > 1) {
            long amount = paid + (refused - paid) / 2;
            if (canPay(accountId, currency, amount, requiredMicros)) {
                paid = amount;
            } else {
                refused = amount;
            }
        }
        return paid;
    }

    /** Notes cash paid in, or out if negative. */
    void notePaid(int accountId, Currency currency, long amountMicros) {
        margins.notePaid(accountId, currency, amountMicros);
        collateral.recount(accountId, currency);
    }

    /** Notes the equity after a daily settlement. */
    void noteSettled(int accountId, Currency currency) {
        margins.noteSettled(accountId, currency, equityMicros(accountId, currency));
        collateral.recount(accountId, currency);
    }
}
