package org.calx.finance.internal.standing;

import java.util.List;
import org.calx.finance.state.Books;
import org.calx.finance.state.Document;
import org.calx.service.internal.facts.EstateFacts.AccountReport;

/** The compute market's last report on an account, under the account's number. */
public final class Commitments extends Document {
    /** Null once the compute market has nothing to report. */
    public AccountReport report;

    @Override
    public boolean isOpen() {
        return report != null;
    }

    /** The last report, or an empty one. */
    public static AccountReport of(Books books, int accountId) {
        return books.find(Commitments.class, accountId)
                .map(found -> found.report)
                .orElseGet(() ->
                        new AccountReport(accountId, List.of(), List.of(), List.of(), List.of(), false, false, false));
    }

    /** Replaces all reports. */
    public static void replace(Books books, List<AccountReport> reports) {
        books.open(Commitments.class).forEach(old -> old.report = null);
        for (AccountReport report : reports) {
            Commitments first = new Commitments();
            first.id = report.account();
            books.find(Commitments.class, first.id).orElseGet(() -> books.add(first, report.account())).report = report;
        }
    }
}
