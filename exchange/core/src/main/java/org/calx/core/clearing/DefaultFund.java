package org.calx.core.clearing;

import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/**
 * Money that is held against defaults: what accounts have in the default fund, which is theirs but no cover for orders, and the house's own
 * capital.
 */
public final class DefaultFund {
    private final Ledger ledger;
    private final Funds funds;

    DefaultFund(Ledger ledger, Funds funds) {
        this.ledger = ledger;
        this.funds = funds;
    }

    /** What an existing account has in the fund, micros. */
    public long contributionMicros(int accountId, Currency currency) {
        return ledger.fundPartMicros(accountId, currency);
    }

    /** The part of the house's capital that no line has set aside, micros. */
    public long freeCapitalMicros(Currency currency) {
        return funds.freeCapitalMicros(currency);
    }

    /** The house's own capital, micros. */
    public long capitalMicros(Currency currency) {
        return ledger.balanceMicros(HouseAccount.CAPITAL, currency);
    }

    /**
     * Moves what an existing account lacks in the fund from its cash, or back what it has too much there. What it must hold for positions and
     * orders stays where it is.
     */
    public RejectReason setContribution(int accountId, Currency currency, long contributionMicros) {
        if (contributionMicros < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        int partId = FundPart.ledgerAccountId(accountId);
        long missing = contributionMicros - contributionMicros(accountId, currency);
        if (missing <= 0) {
            ledger.postOfFund(JournalKind.FUND_CONTRIBUTION, partId, accountId, currency, -missing);
        } else if (missing <= funds.freeMicros(accountId, currency)) {
            ledger.postOfFund(JournalKind.FUND_CONTRIBUTION, accountId, partId, currency, missing);
        } else {
            return RejectReason.INSUFFICIENT_CASH;
        }
        funds.notePaid(accountId, currency, -missing);
        return RejectReason.NONE;
    }

    /** Pays in what the house's capital lacks, or out what it has too much. */
    public RejectReason setCapital(Currency currency, long capitalMicros) {
        long missing = capitalMicros - capitalMicros(currency);
        if (capitalMicros < 0 || missing > 0 && !ledger.hasRoomFor(HouseAccount.CAPITAL, currency, missing)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (-missing > freeCapitalMicros(currency)) {
            return RejectReason.GUARANTEE_IN_USE;
        }
        ledger.postSigned(JournalKind.HOUSE_CAPITAL, HouseAccount.BANK, HouseAccount.CAPITAL, currency, missing);
        return RejectReason.NONE;
    }

    /** Has a part of the fund, or the house, pay something of what an account owes. */
    public void payLoss(int fromId, int accountId, Currency currency, long amountMicros) {
        ledger.postOfFund(JournalKind.DEFAULT_LOSS, fromId, accountId, currency, amountMicros);
        funds.notePaid(accountId, currency, amountMicros);
    }

    /** Has another account pay something of it in cash. It counts as paid out, not as lost by trading. */
    public void payLoss(JournalKind kind, int fromId, int accountId, Currency currency, long amountMicros) {
        ledger.post(kind, fromId, accountId, currency, amountMicros);
        funds.notePaid(fromId, currency, -amountMicros);
        funds.notePaid(accountId, currency, amountMicros);
    }
}
