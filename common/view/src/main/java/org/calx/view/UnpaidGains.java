package org.calx.view;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.calx.api.event.ExchangeEvent.SettledGainsSet;
import org.calx.model.Currency;

/** The gains that must stay for the default waterfall, because the losses behind them are unpaid. */
final class UnpaidGains {
    private final Accounts accounts;
    private final Map<Key, Long> settledMicros = new HashMap<>();
    private final Set<Key> overdrawn = new HashSet<>();

    private record Key(AccountView account, Currency currency) {}

    UnpaidGains(Accounts accounts) {
        this.accounts = accounts;
    }

    void set(SettledGainsSet event) {
        Key key = new Key(accounts.get(event.accountId()), event.currency());
        settledMicros.put(key, event.netMicros());
        if (event.overdrawn()) {
            overdrawn.add(key);
        } else {
            overdrawn.remove(key);
        }
    }

    long micros(AccountView account, Currency currency) {
        if (overdrawn.isEmpty()) {
            return 0;
        }
        long debtMicros = overdrawn.stream()
                .filter(key -> key.currency == currency)
                .mapToLong(key ->
                        key.account.cover().backing().unfundedMicros(currency, -key.account.coverMicros(currency)))
                .sum();
        long gainsMicros = settledMicros.getOrDefault(new Key(account, currency), 0L)
                + Math.max(0, account.floatingMicros(currency));
        return Math.max(0, Math.min(gainsMicros, debtMicros - accounts.freeCapitalMicros(currency)));
    }
}
