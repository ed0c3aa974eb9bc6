package org.calx.view;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.annotation.Internal;
import org.calx.api.event.ExchangeEvent;
import org.calx.margin.internal.Backings;
import org.calx.margin.internal.Guarantee;
import org.calx.model.AccountStatus;
import org.calx.model.CollateralOrder.SetContractHedge;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.MarginCallStatus;

/** The accounts: applies the events of clearing to their positions, balances and requirements. */
public final class Accounts {
    /** The ledger account against which cash from outside is booked. */
    private static final int BANK = -1;

    /** The ledger account that collects fees. */
    private static final int FEES = -3;

    /** The ledger account of the house's capital. */
    private static final int CAPITAL = -5;

    /** The entries that move cash without being a profit or loss of trading. */
    private static final Set<JournalKind> TRANSFERS = EnumSet.of(
            JournalKind.DEPOSIT,
            JournalKind.WITHDRAWAL,
            JournalKind.TRANSFER,
            JournalKind.COLLATERAL,
            JournalKind.COLLATERAL_TAKEN,
            JournalKind.FUND_CONTRIBUTION,
            JournalKind.MEMBER_GUARANTEE,
            JournalKind.ESCROW,
            JournalKind.DELIVERY_PAYMENT,
            JournalKind.HOLD,
            JournalKind.HOLD_PAYMENT);

    private final AccountTable byId = new AccountTable();
    private final Map<Integer, Long> disconnectGraceNs = new ConcurrentHashMap<>();
    final UnpaidGains unpaidGains = new UnpaidGains(this);
    final Backings backings = new Backings();
    final Listings listings;
    final QuoteAnswers quoteAnswers = new QuoteAnswers();
    final Histories histories = new Histories();

    /** By id, including those that the command at hand has closed. {@link Orders} changes it. */
    final Long2ObjectHashMap<OrderView> workingOrders = new Long2ObjectHashMap<>();

    private final Changes changes;
    private final Detail detail;
    private boolean imageRuns;
    final Positions positions;
    private final Collaterals collaterals;
    private final long[] capitalMicros = new long[Currency.count()];
    private final long[] feesMicros = new long[Currency.count()];
    private final long[] bankMicros = new long[Currency.count()];

    Accounts(Listings listings, Changes changes, Detail detail) {
        positions = new Positions(this, listings, changes);
        this.listings = listings;
        this.changes = changes;
        this.detail = detail;
        collaterals = new Collaterals(this, changes);
    }

    /** The kinds of collateral. */
    public Collaterals collaterals() {
        return collaterals;
    }

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case ExchangeEvent.PositionEntered e -> positions.setEntryValue(e);
            case ExchangeEvent.PositionRealised e -> positions.setRealised(e);
            case ExchangeEvent.TodayLotsSet e -> positions.setTodayLots(e);
            case ExchangeEvent.SideLotsSet e -> positions.setSides(e);
            case ExchangeEvent.PositionModeSet e -> get(e.accountId()).keepsLotsApart = e.lotsApart();
            case ExchangeEvent.MarginCallChanged e -> called(e);
            case ExchangeEvent.PaymentDeferred e -> defer(e);
            case ExchangeEvent.SettledGainsSet e -> unpaidGains.set(e);
            case ExchangeEvent.AccountOpened e -> open(e);
            case ExchangeEvent.CancelOnDisconnectSet e -> {
                if (e.enabled()) {
                    disconnectGraceNs.put(e.accountId(), e.graceNs());
                } else {
                    disconnectGraceNs.remove(e.accountId());
                }
            }
            case ExchangeEvent.AccountRiskSet e -> get(e.risk().accountId()).setRisk(e.risk());
            case ExchangeEvent.AccountFeeTierSet e -> get(e.accountId()).setFeeTier(e.productId(), e.tier());
            case ExchangeEvent.KillSwitchSet e ->
                get(e.accountId()).setKillSwitch(new KillSwitchView(e.byAccount(), e.byVenue()));
            case ExchangeEvent.AccountStatusSet e -> get(e.accountId()).setStatus(e.status());
            case ExchangeEvent.QuoteGroupSet e -> quoteGroupSet(e);
            case ExchangeEvent.QuoteGroupVegaSet e -> quoteGroupVegaSet(e);
            case ExchangeEvent.QuoteGroupFrozen e -> quoteGroupFrozen(e);
            case ExchangeEvent.ImageBalance e -> setBalance(e.accountId(), e.currency(), e.balanceMicros());
            case ExchangeEvent.ImageBegin _, ExchangeEvent.ImageEnd _ -> {
                imageRuns = event instanceof ExchangeEvent.ImageBegin;
                return false;
            }
            case ExchangeEvent.ProtocolVersionSet e -> {
                positions.changeVersion(e.version());
                return false;
            }
            case ExchangeEvent.TradeBusted e -> {
                positions.bust(e);
                return false;
            }
            case ExchangeEvent.TradeAdjusted e -> {
                positions.adjust(e);
                return false;
            }
            default -> {
                return applyBacking(event) || collaterals.apply(event);
            }
        }
        return true;
    }

    private boolean applyBacking(ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.GuaranteeSet e -> {
                backings.set(new Guarantee(e.accountId(), e.guarantorId(), e.currency(), e.amountMicros(), e.funded()));
                changes.accounts.add(get(e.accountId()));
            }
            case ExchangeEvent.ContractHedgeSet e -> {
                backings.set(
                        new SetContractHedge(
                                e.accountId(),
                                e.productId(),
                                e.contractId(),
                                e.firstDay(),
                                e.lastDay(),
                                e.dailyUnits(),
                                e.gainMicros(),
                                e.securityMicros(),
                                e.fixingMicros()),
                        listings.product(e.productId()).spec.currency());
                changes.accounts.add(get(e.accountId()));
            }
            case ExchangeEvent.StressCallSet e -> backings.setCalled(e.accountId(), e.currency(), e.called());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** All accounts' guarantees, contracts and stress calls, to read. */
    public Backings backings() {
        return backings;
    }

    /** The part of the house's capital that no line has set aside. */
    public long freeCapitalMicros(Currency currency) {
        return houseCapitalMicros(currency) - backings.of(Guarantee.HOUSE).givenMicros(currency);
    }

    /** A state image repeats the opening. */
    private void open(ExchangeEvent.AccountOpened event) {
        if (byId.get(event.accountId()) == null) {
            byId.put(new AccountView(event.accountId(), event.name(), detail, this));
        }
    }

    private void defer(ExchangeEvent.PaymentDeferred event) {
        AccountView account = get(event.accountId());
        account.deferred().set(event);
        changes.accounts.add(account);
    }

    private void quoteGroupSet(ExchangeEvent.QuoteGroupSet event) {
        AccountView account = get(event.accountId());
        changes.accounts.add(account);
        QuoteGroupView before = account.quoteGroups().get(event.quoteGroup());
        long frozenUntilNs = before == null ? 0 : before.frozenUntilNs();
        // A state image repeats the limits, which begins no new window.
        if (!imageRuns || before == null || !before.limits().equals(event.limits())) {
            account.quoteWindows().restart(event.quoteGroup());
        }
        account.setQuoteGroup(new QuoteGroupView(event.quoteGroup(), event.name(), event.limits(), frozenUntilNs));
    }

    private void quoteGroupVegaSet(ExchangeEvent.QuoteGroupVegaSet event) {
        AccountView account = get(event.accountId());
        QuoteGroupView group = account.quoteGroups().get(event.quoteGroup());
        if (group != null) {
            account.setQuoteGroup(new QuoteGroupView(
                    group.number(), group.name(), group.limits(), group.frozenUntilNs(), event.vegaMicros()));
        }
    }

    private void quoteGroupFrozen(ExchangeEvent.QuoteGroupFrozen event) {
        AccountView account = get(event.accountId());
        changes.accounts.add(account);
        account.quoteWindows().restart(event.quoteGroup());
        QuoteGroupView group = account.quoteGroups().get(event.quoteGroup());
        if (group != null) {
            account.setQuoteGroup(new QuoteGroupView(
                    group.number(), group.name(), group.limits(), event.untilNs(), group.vegaMicros()));
        }
    }

    void posted(ExchangeEvent.Posted event) {
        setBalance(event.debitAccountId(), event.currency(), event.debitBalanceMicros());
        setBalance(event.creditAccountId(), event.currency(), event.creditBalanceMicros());
        if (TRANSFERS.contains(event.kind())) {
            find(event.debitAccountId()).ifPresent(payer -> payer.addTransfer(event.currency(), -event.amountMicros()));
            find(event.creditAccountId()).ifPresent(payee -> payee.addTransfer(event.currency(), event.amountMicros()));
        }
    }

    private void setBalance(int ledgerAccountId, Currency currency, long micros) {
        boolean isFundPart = FundPart.is(ledgerAccountId);
        AccountView account = byId.get(isFundPart ? FundPart.accountId(ledgerAccountId) : ledgerAccountId);
        if (account != null) {
            if (isFundPart) {
                account.setFundPart(currency, micros);
            } else {
                account.setBalance(currency, micros);
            }
            changes.accounts.add(account);
        } else if (ledgerAccountId == BANK) {
            bankMicros[currency.ordinal()] = -micros;
        } else if (ledgerAccountId == FEES) {
            feesMicros[currency.ordinal()] = micros;
        } else if (ledgerAccountId == CAPITAL) {
            capitalMicros[currency.ordinal()] = micros;
        }
    }

    private void called(ExchangeEvent.MarginCallChanged event) {
        AccountView account = get(event.accountId());
        boolean isMissed = event.status() == MarginCallStatus.MISSED;
        account.setCall(
                event.currency(),
                event.status() == MarginCallStatus.MET
                        ? null
                        : new MarginCallView(
                                event.accountId(),
                                event.currency(),
                                event.amountMicros(),
                                event.issuedNs(),
                                event.dueNs(),
                                isMissed));
        changes.accounts.add(account);
    }

    /** The clearing house's capital in the default waterfall. */
    public long houseCapitalMicros(Currency currency) {
        return capitalMicros[currency.ordinal()];
    }

    /** The balance of the fee account. */
    public long feesMicros(Currency currency) {
        return feesMicros[currency.ordinal()];
    }

    /** What the venue has at the bank in a currency, by the exchange's books. */
    public long bankMicros(Currency currency) {
        return bankMicros[currency.ordinal()];
    }

    void requirementChanged(ExchangeEvent.RequirementChanged event) {
        AccountView account = get(event.accountId());
        account.setRequirement(event.currency(), event.initialMarginMicros());
        changes.accounts.add(account);
    }

    /** Returns whether the account exists and is closed. */
    @Internal
    public boolean isClosed(int accountId) {
        return find(accountId)
                .filter(account -> account.status() == AccountStatus.CLOSED)
                .isPresent();
    }

    /** Returns whether the account exists and is not closed. */
    @Internal
    public boolean isOpen(int accountId) {
        return find(accountId).isPresent() && !isClosed(accountId);
    }

    /** The account with this id. */
    public Optional<AccountView> find(int accountId) {
        return Optional.ofNullable(byId.get(accountId));
    }

    /**
     * How long orders outlive a broken connection that signs in for the account; empty if they are not cancelled with it. May be
     * read by any thread.
     */
    public OptionalLong disconnectGraceNs(int accountId) {
        Long graceNs = disconnectGraceNs.get(accountId);
        return graceNs == null ? OptionalLong.empty() : OptionalLong.of(graceNs);
    }

    /** All accounts by id. */
    public Collection<AccountView> all() {
        return Collections.unmodifiableCollection(byId);
    }

    /** The account, which must exist. */
    public AccountView get(int accountId) {
        AccountView account = byId.get(accountId);
        if (account == null) {
            throw new UnknownReference("account", accountId);
        }
        return account;
    }

    AccountView orNull(int accountId) {
        return byId.get(accountId);
    }

    AccountHistory history(int accountId) {
        AccountView account = byId.get(accountId);
        return account == null ? AccountHistory.EMPTY : account.history;
    }

    /** The log time up to which an account's closed orders may lack rows; empty if none was dropped. */
    public OptionalLong ordersDroppedUntilNs(int accountId) {
        return histories.budget.droppedUntilNs(accountId, history(accountId).orders, AccountView.MAX_CLOSED_ORDERS);
    }

    /** The log time up to which an account's trades may lack rows; empty if none was dropped. */
    public OptionalLong tradesDroppedUntilNs(int accountId) {
        return histories.budget.droppedUntilNs(accountId, history(accountId).trades, AccountView.MAX_TRADES);
    }

    /** The log time up to which an account's transactions may lack rows; empty if none was dropped. */
    public OptionalLong transactionsDroppedUntilNs(int accountId) {
        return histories.budget.droppedUntilNs(
                accountId, history(accountId).transactions, AccountView.MAX_TRANSACTIONS);
    }
}
