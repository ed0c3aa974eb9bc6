package org.calx.grid.market.contracts;

import java.util.Map;
import org.calx.grid.api.GridErrors;
import org.calx.grid.methods.api.ContractApi.AccountRating;
import org.calx.grid.methods.api.ContractApi.RateAccount;
import org.calx.grid.state.Account;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.model.Rating;
import org.calx.service.ServiceRuntime;

/** The share of the rent that an account deposits under a firm contract. */
public record Deposits(ServiceRuntime runtime, Customers customers, Table<Account> accounts) {
    private static final Map<Rating, Integer> PERCENT = Map.of(Rating.A, 10, Rating.B, 15, Rating.C, 20, Rating.D, 30);

    /** The share, by the account's rating. */
    public int percent(int accountId) {
        return PERCENT.get(rating(accountId));
    }

    /**
     * The worse of the operator's rating and the one that sets the account's margin. The exchange starts every account at A, so that
     * rating alone says nothing about a stranger.
     */
    public Rating rating(int accountId) {
        Account account = accounts.get(accountId);
        Rating given = account == null || account.rating == null ? Rating.D : account.rating;
        Rating ofMargin = runtime.venue()
                .accounts()
                .find(accountId)
                .map(view -> view.risk().rating())
                .orElse(Rating.D);
        return given.compareTo(ofMargin) > 0 ? given : ofMargin;
    }

    /** Stores the operator's rating. Signed contracts keep their deposits. */
    public AccountRating rate(RateAccount request) {
        if (runtime.venue().accounts().find(request.accountId()).isEmpty()) {
            throw GridErrors.NOT_FOUND.because("there is no account " + request.accountId());
        }
        customers.account(request.accountId()).rating = request.rating();
        return new AccountRating(request.accountId(), request.rating(), percent(request.accountId()));
    }
}
