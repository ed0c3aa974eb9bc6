package org.calx.supervision.service;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.AccountLiquidated;
import org.calx.api.event.ExchangeEvent.ApiKeyRegistered;
import org.calx.api.event.ExchangeEvent.ApiKeyTermsSet;
import org.calx.api.event.ExchangeEvent.BlockTraded;
import org.calx.api.event.ExchangeEvent.MarginCallChanged;
import org.calx.api.event.ExchangeEvent.Posted;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.api.event.ExchangeEvent.WithdrawalChanged;
import org.calx.model.AccountStatus;
import org.calx.model.JournalKind;
import org.calx.model.KeyKind;
import org.calx.model.WithdrawalStatus;
import org.calx.service.store.Transaction;
import org.calx.supervision.customer.AccountRules;
import org.calx.supervision.customer.Application;
import org.calx.supervision.market.Book;

/** Keeps each account's payments, trading, sign-ins and margin calls, and runs {@link AccountRules} on them. */
final class Payments {
    static final String MARGIN_CALL = "margin call";
    static final String LIQUIDATION = "liquidation";

    private static final long DAY_NS = Duration.ofDays(1).toNanos();
    private static final int MAX_HISTORY = 2_000;

    /** What deals at the venue pay. Released holds and transfers between an owner's accounts only move deposits about. */
    private static final Set<JournalKind> INCOME = EnumSet.of(
            JournalKind.HOLD_PAYMENT,
            JournalKind.VARIATION,
            JournalKind.FINAL_SETTLEMENT,
            JournalKind.PREMIUM,
            JournalKind.FUNDING,
            JournalKind.INTEREST,
            JournalKind.COMMISSION,
            JournalKind.AUCTION_PAYMENT,
            JournalKind.DELIVERY_PAYMENT,
            JournalKind.DELIVERY_DAMAGES);

    private final Desk desk;
    private final PayeeCheck payees;
    private final DailySums tradedValues = new DailySums(AccountRules.Kind.TRADING);
    private final DailySums income = new DailySums(AccountRules.Kind.INCOME);
    private String sessionKey = "";

    Payments(Desk desk, PayeeCheck payees) {
        this.payees = payees;
        this.desk = desk;
    }

    /** Takes an event that no state image has repeated. */
    void onEvent(Transaction t, long sequence, long timeNs, ExchangeEvent event) {
        switch (event) {
            case Posted e
            when e.kind() == JournalKind.DEPOSIT && e.creditAccountId() > 0 ->
                act(
                        t,
                        e.creditAccountId(),
                        sequence,
                        new AccountRules.Act(
                                AccountRules.Kind.DEPOSIT, timeNs, e.currency().name(), e.amountMicros(), ""),
                        false);
            case Posted e
            when INCOME.contains(e.kind()) && e.creditAccountId() > 0 ->
                income.add(t, e.creditAccountId(), e.currency(), timeNs, e.amountMicros());
            case WithdrawalChanged e
            when e.status() == WithdrawalStatus.REQUESTED ->
                act(
                        t,
                        e.accountId(),
                        e.withdrawalId(),
                        new AccountRules.Act(
                                AccountRules.Kind.WITHDRAWAL,
                                timeNs,
                                e.currency().name(),
                                e.amountMicros(),
                                PersonalColumns.DESTINATION.digest(t, Application.normalized(e.address()))),
                        payees.isToThirdParty(t, e));
            case WithdrawalChanged e
            when e.status() != WithdrawalStatus.PAID ->
                t.update(
                        "DELETE FROM account_act WHERE account = ? AND kind = 'WITHDRAWAL' AND id = ?",
                        e.accountId(),
                        e.withdrawalId());
            default -> onOther(t, sequence, timeNs, event);
        }
    }

    private void onOther(Transaction t, long sequence, long timeNs, ExchangeEvent event) {
        switch (event) {
            case Trade e ->
                traded(
                        t,
                        timeNs,
                        e.instrumentId(),
                        e.priceTicks(),
                        e.quantityLots(),
                        e.aggressorAccountId(),
                        e.restingAccountId());
            case BlockTraded e ->
                traded(
                        t,
                        timeNs,
                        e.instrumentId(),
                        e.priceTicks(),
                        e.quantityLots(),
                        e.buyerAccountId(),
                        e.sellerAccountId());
            case ApiKeyTermsSet e when e.kind() == KeyKind.SESSION -> sessionKey = e.keyId();
            case ApiKeyRegistered e
            when e.key().accountId() > 0 ->
                act(
                        t,
                        e.key().accountId(),
                        sequence,
                        new AccountRules.Act(
                                e.key().keyId().equals(sessionKey)
                                        ? AccountRules.Kind.SIGN_IN
                                        : AccountRules.Kind.NEW_KEY,
                                timeNs,
                                "",
                                0,
                                ""),
                        false);
            case MarginCallChanged e when e.issuedNs() != 0 -> misconduct(t, e.accountId(), MARGIN_CALL, timeNs);
            case AccountLiquidated e -> misconduct(t, e.accountId(), LIQUIDATION, timeNs);
            default -> {}
        }
    }

    /** Counted once a day, since one call or liquidation makes many events. */
    private static void misconduct(Transaction transaction, int accountId, String kind, long timeNs) {
        transaction.update(
                "INSERT INTO misconduct VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                accountId,
                kind,
                timeNs / DAY_NS * DAY_NS);
    }

    private void traded(
            Transaction transaction,
            long timeNs,
            int instrumentId,
            long priceTicks,
            long lots,
            int oneAccountId,
            int otherAccountId) {
        Book book = desk.journal().surveillance(transaction).market().book(instrumentId);
        if (book != null) {
            long micros = (long) Math.abs(book.worth(priceTicks, lots) * 1e6);
            tradedValues.add(transaction, oneAccountId, book.product.currency(), timeNs, micros);
            tradedValues.add(transaction, otherAccountId, book.product.currency(), timeNs, micros);
        }
    }

    private void act(Transaction transaction, int accountId, long id, AccountRules.Act act, boolean toThirdParty) {
        List<AccountRules.Act> earlier = transaction.query(
                "SELECT * FROM account_act WHERE account = ? ORDER BY time_ns DESC LIMIT " + MAX_HISTORY,
                row -> new AccountRules.Act(
                        AccountRules.Kind.valueOf(row.getString("kind")),
                        row.getLong("time_ns"),
                        row.getString("currency"),
                        row.getLong("micros"),
                        row.getString("destination")),
                accountId);
        transaction.update(
                "INSERT INTO account_act VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                accountId,
                act.kind().name(),
                act.currency(),
                id,
                act.timeNs(),
                act.micros(),
                act.destination());
        transaction.update(
                "DELETE FROM account_act WHERE account = ? AND time_ns < ?",
                accountId,
                act.timeNs() - AccountRules.MEMORY.toNanos());
        for (AccountRules.Finding finding :
                AccountRules.check(earlier, act, desk.settings().paymentLevelMicros(), toThirdParty)) {
            boolean repeated = transaction.number(
                            "SELECT COUNT(*) FROM investigation i JOIN alert a ON a.investigation = i.id"
                                    + " WHERE i.subject = ? AND i.action IS NULL AND a.account = ? AND a.rule = ?",
                            Cases.groupOf(transaction, accountId),
                            accountId,
                            finding.rule())
                    > 0;
            if (finding.hold() || !repeated) {
                desk.cases()
                        .raise(
                                transaction,
                                accountId,
                                finding.rule(),
                                finding.summary(),
                                finding.hold() ? AccountStatus.RESTRICTED : AccountStatus.ACTIVE);
            }
        }
    }
}
