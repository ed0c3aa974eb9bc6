package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.shares;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.total;

import java.util.Map;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountStatus;

/** What a fund pays for another's default is charged to its owners of that time, who also get what comes back. */
record FundHaircuts(Commit commit, Doc fund) {
    static final String PAID = "unshared_paid";
    static final String REPAID = "unshared_repaid";

    void onPosted(ExchangeEvent.Posted posted) {
        if (posted.debitAccountId() == fund.owner()) {
            fund.at(PAID).add(posted.creditAccountId(), posted.amountMicros());
        } else if (posted.creditAccountId() == fund.owner()) {
            fund.at(REPAID).add(posted.debitAccountId(), posted.amountMicros());
        }
    }

    void divide() {
        fund.byAccount(PAID).forEach((defaulterId, micros) -> shares(micros, ownedMicros())
                .forEach((accountId, part) -> book(defaulterId, accountId, part)));
        fund.byAccount(REPAID).forEach((defaulterId, micros) -> {
            Map<Long, Long> losses = fund.byAccount("haircuts/" + defaulterId);
            shares(Math.min(micros, total(losses)), losses)
                    .forEach((accountId, part) -> book(defaulterId, accountId, -part));
        });
        fund.clear(PAID);
        fund.clear(REPAID);
    }

    /** Books an account's part of a payment that is not divided yet. A repayment is negative. */
    void book(long defaulterId, long accountId, long signedMicros) {
        Doc undivided = fund.at(signedMicros > 0 ? PAID : REPAID);
        long micros = Math.min(Math.abs(signedMicros), undivided.get(Long.toString(defaulterId)));
        undivided.add(defaulterId, -micros);
        fund.part("haircuts/" + defaulterId).add(accountId, Long.signum(signedMicros) * micros);
        boolean isKept = accountId == defaulterId && micros < Arithmetic.CENT;
        if (signedMicros < 0 && !isKept && commit.log.account(accountId).status() != AccountStatus.CLOSED) {
            fund.at("owed").add(accountId, micros);
        }
    }

    /** A lender owns the units that its borrower still holds. */
    private Map<Long, Long> ownedMicros() {
        Map<Long, Long> owned = commit.documents.security(fund).byAccount("holders");
        for (Doc loan : commit.documents
                .all("unit_loan")
                .map(commit.documents::before)
                .toList()
                .reversed()) {
            if (loan.is("state", "active") && loan.get("security_id") == fund.get("security_id")) {
                long units = Math.min(loan.get("units"), owned.getOrDefault(loan.owner(), 0L));
                owned.merge(loan.owner(), -units, Long::sum);
                owned.merge(loan.counterparty(), units, Long::sum);
            }
        }
        owned.replaceAll((_, units) -> units * fund.get("nav_micros"));
        FundStakes stakes = new FundStakes(commit, fund);
        stakes.accountIds()
                .forEach(accountId ->
                        owned.merge(accountId, Math.max(0, stakes.of(accountId).get(FundStakes.VALUE)), Long::sum));
        return total(owned) > 0 ? owned : fund.byAccount("owed");
    }
}
