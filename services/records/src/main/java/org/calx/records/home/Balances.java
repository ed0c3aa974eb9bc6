package org.calx.records.home;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.Segregation;
import org.calx.model.WithdrawalStatus;
import org.calx.records.home.Summary.TotalDay;
import org.calx.records.home.Summary.Wealth;
import org.calx.service.facts.MoneyFacts.PartKind;
import org.calx.support.Money;
import org.calx.view.AccountView;
import org.calx.view.CollateralView;
import org.calx.view.VenueMirror;
import org.calx.view.WithdrawalView;
import org.calx.view.margin.Withdrawable;

/** An account's money in one currency, all from one view of the ledger, so that its parts add up whatever other services do. */
record Balances(VenueMirror venue, AccountView account, Currency currency) {
    /** One for each currency that the account has had. */
    static List<Balances> of(VenueMirror venue, AccountView account) {
        return Stream.of(Currency.values())
                .filter(account::has)
                .map(currency -> new Balances(venue, account, currency))
                .toList();
    }

    long totalMicros() {
        return account.equityMicros(currency)
                + heldMicros(_ -> true)
                + account.optionValueMicros(currency)
                + setAsideMicros();
    }

    private long heldMicros(IntPredicate isAgent) {
        return venue.obligations().holds(account.accountId).stream()
                .filter(hold -> hold.currency() == currency && isAgent.test(hold.agentSenderId()))
                .mapToLong(ExchangeEvent.HoldChanged::heldMicros)
                .sum();
    }

    private long setAsideMicros() {
        return withdrawingMicros() + securityMicros();
    }

    private long withdrawingMicros() {
        return venue.payments().newestFirst(account.accountId).stream()
                .filter(asked -> asked.currency() == currency && asked.status() == WithdrawalStatus.REQUESTED)
                .mapToLong(WithdrawalView::amountMicros)
                .sum();
    }

    private long securityMicros() {
        long pledgedMicros = account.collateral().holdings().values().stream()
                .filter(held ->
                        held.kind().terms().isCash() && held.kind().terms().asset() == currency)
                .mapToLong(CollateralView.Holding::faceMicros)
                .sum();
        return pledgedMicros + account.fundPartMicros(currency);
    }

    private long marginMicros() {
        return Withdrawable.requiredMicros(account, currency);
    }

    /** What the exchange would accept as a withdrawal now. Its rules are those of {@code Outflows} in the core. */
    long withdrawableMicros() {
        ExchangeEvent.AccountAssigned assigned =
                venue.obligations().assignments().get(account.accountId);
        AccountView owner = assigned != null && assigned.segregation() == Segregation.HOUSE
                ? venue.accounts().get(assigned.memberAccountId())
                : account;
        if (account.status() != AccountStatus.ACTIVE
                || owner.status() != AccountStatus.ACTIVE
                || account.killSwitch().isPulled()
                || venue.isInDefault(account)) {
            return 0;
        }
        long micros = Withdrawable.micros(account, currency);
        for (Currency each : Currency.values()) {
            long spareMicros = Withdrawable.micros(owner, each) - guaranteedMicros(owner, each);
            if (spareMicros < 0) {
                return 0;
            }
            if (each == currency && owner == account) {
                micros = spareMicros;
            }
        }
        return currency.floorToMinorUnit(micros);
    }

    /** The debts of a clearing member's accounts, which its own cash must cover. */
    private long guaranteedMicros(AccountView member, Currency owed) {
        return venue.obligations().assignments().values().stream()
                .filter(assigned -> assigned.memberAccountId() == member.accountId)
                .map(assigned -> venue.accounts().get(assigned.accountId()))
                .mapToLong(debtor -> Math.max(0, -debtor.coverMicros(owed)))
                .sum();
    }

    /** The parts that add up to {@link #totalMicros}. */
    Map<PartKind, Long> partsMicros(Settings settings) {
        long marginMicros = marginMicros();
        return new EnumMap<>(Map.of(
                PartKind.FREE_CASH,
                account.equityMicros(currency) - marginMicros,
                PartKind.MARGIN,
                marginMicros,
                PartKind.HELD_FOR_COMPUTE,
                heldMicros(agent -> agent == settings.gridSender()),
                PartKind.HELD_FOR_FINANCE,
                heldMicros(agent -> agent == settings.financeSender()),
                PartKind.HELD_FOR_OTHER,
                heldMicros(agent -> agent != settings.gridSender() && agent != settings.financeSender()),
                PartKind.SECURITY,
                securityMicros(),
                PartKind.WITHDRAWING,
                withdrawingMicros(),
                PartKind.OPTIONS,
                account.optionValueMicros(currency)));
    }

    Wealth wealth(Settings settings, List<TotalDay> history) {
        long equityMicros = account.equityMicros(currency);
        long marginMicros = marginMicros();
        return new Wealth(
                currency.name(),
                decimal(totalMicros()),
                decimal(equityMicros),
                decimal(account.balanceMicros(currency)),
                decimal(account.floatingMicros(currency)),
                decimal(marginMicros),
                decimal(equityMicros - marginMicros),
                decimal(heldMicros(_ -> true)),
                decimal(heldMicros(agent -> agent == settings.gridSender())),
                decimal(heldMicros(agent -> agent == settings.financeSender())),
                decimal(heldMicros(agent -> agent != settings.gridSender() && agent != settings.financeSender())),
                decimal(account.optionValueMicros(currency)),
                decimal(setAsideMicros()),
                history);
    }

    static BigDecimal decimal(long micros) {
        return new Money(micros).decimal();
    }
}
