package org.calx.finance;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.credit.LoanWatch;
import org.calx.finance.fund.Fund;
import org.calx.finance.fund.Funds;
import org.calx.finance.internal.Purposes;
import org.calx.finance.state.Books;
import org.calx.finance.state.Cash;
import org.calx.finance.units.Security;
import org.calx.service.account.HeldCashMove;
import org.calx.service.account.Holdings;
import org.calx.service.account.Holdings.HeldUnits;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/** What the Home and Activity pages show of an account's loans and units. */
final class Overview {
    private Overview() {}

    static Holdings holdings(Books books, int accountId) {
        Map<String, Long> navsMicros = books.open(Fund.class).stream()
                .collect(Collectors.toMap(
                        fund -> books.get(Security.class, fund.securityId).symbol, fund -> fund.navMicros));
        List<HeldUnits> units = new Funds(books)
                .holdings(accountId).stream()
                        .limit(Holdings.MAX_ITEMS)
                        .map(held -> new HeldUnits(
                                held.symbol(),
                                held.units(),
                                books.settings.currency().name(),
                                Optional.ofNullable(navsMicros.get(held.symbol()))
                                        .map(micros ->
                                                new Money(micros).decimal().multiply(BigDecimal.valueOf(held.units()))),
                                held.investing()))
                        .toList();
        LoanWatch watch = new LoanWatch(books);
        return new Holdings(List.of(), List.of(), watch.loans(accountId), units, List.of(), watch.attention(accountId));
    }

    /** For payments of earlier releases, which have no link. The reference is the number of the payment. */
    static PaymentPurpose purpose(Transaction sql, int accountId, HeldCashMove move) {
        return sql.first(
                        "SELECT purpose, document FROM calx_payment WHERE id = ? AND ? IN (account, to_account) AND purpose NOT LIKE ?",
                        row -> Purposes.of(Purpose.valueOf(row.getString(1)), row.getLong(2)),
                        move.reference(),
                        accountId,
                        Cash.FX + "%")
                .orElse(PaymentPurpose.UNKNOWN);
    }
}
