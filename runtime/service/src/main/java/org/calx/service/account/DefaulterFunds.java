package org.calx.service.account;

import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.view.AccountView;
import org.calx.view.VenueMirror;
import org.calx.view.WithdrawalView;
import org.calx.view.margin.Withdrawable;
import org.jspecify.annotations.NullMarked;

/** What a defaulter has at the exchange once its pending withdrawals are returned and the clearing house is repaid. */
@Internal
@NullMarked
public record DefaulterFunds(VenueMirror venue, int accountId) {
    /** Whether it can repay the clearing house, and then has its margin, in every currency. */
    public boolean coversClearing() {
        return Stream.of(Currency.values()).allMatch(currency -> deficitMicros(currency) == 0);
    }

    /** What it lacks to repay the clearing house and have its margin; never negative. */
    public long deficitMicros(Currency currency) {
        AccountView account = venue.accounts().get(accountId);
        return Math.max(0, account.requirementMicros(currency) - account.coverMicros(currency) - netMicros(currency));
    }

    /** The cash that is then left for other creditors; never negative. */
    public long cashMicros(Currency currency) {
        AccountView account = venue.accounts().get(accountId);
        long spareMicros = account.coverMicros(currency) - Withdrawable.requiredMicros(account, currency);
        return Math.max(0, Math.min(spareMicros, account.equityMicros(currency)) + netMicros(currency));
    }

    /** Pending withdrawals, less what others have paid in the waterfall. */
    private long netMicros(Currency currency) {
        long pendingMicros = venue.payments().waiting().stream()
                .filter(withdrawal -> withdrawal.accountId() == accountId && withdrawal.currency() == currency)
                .mapToLong(WithdrawalView::amountMicros)
                .sum();
        return pendingMicros
                - venue.obligations().declaredDefaults().stream()
                        .filter(row -> row.accountId() == accountId && row.currency() == currency)
                        .mapToLong(ExchangeEvent.DefaultDeclared::unrecoveredMicros)
                        .sum();
    }
}
