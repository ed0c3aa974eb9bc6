package org.calx.bridge;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Order;
import org.calx.model.AccountStatus;
import org.calx.model.CollateralOrder.RaiseAllowance;
import org.calx.model.Currency;
import org.calx.service.internal.recovery.DealHooks;
import org.calx.service.internal.recovery.Difference;
import org.calx.service.internal.recovery.LostMove;
import org.calx.service.internal.recovery.OpenItem;
import org.calx.service.internal.recovery.OpenItems;
import org.calx.service.internal.recovery.Recovery;
import org.calx.service.internal.recovery.RecoveryApi.DecideItem;
import org.calx.service.internal.recovery.RecoveryApi.ItemDecision;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.view.margin.Withdrawable;

/** The bridge's open items. It halts for each of them, because an order that it has not issued may also be a break-in. */
record BridgeRecovery(Bridge bridge) implements DealHooks {
    private static final String CHAIN = "chain";
    private static final String STORE = "store";

    private record Executed(long chainId, Order order) {}

    void declare(ServiceApi api) {
        Recovery recovery = bridge.runtime.recovery();
        recovery.offer(api);
        recovery.useDeals(this);
        recovery.onDecision(CHAIN, this::decidePayout);
        recovery.compareBy(this::reportHalt);
        recovery.onDecision(STORE, (sql, _, _) -> {
            sql.update("DELETE FROM fact WHERE name = ?", Book.UNUSABLE);
            return Optional.of("the bridge can be resumed");
        });
    }

    /** Reports an order that a chain has executed and a restored store lacks. */
    static void report(Book chain, Order order) {
        boolean isPayout = order.action() == Order.Action.WITHDRAW
                && chain.on(Book.ALL_CHAINS).find(order.id()).isEmpty();
        Difference difference = Difference.of(
                CHAIN,
                "transfer " + order.id(),
                "chain " + chain.chainId() + " has "
                        + (isPayout ? "paid out " + new Money(order.amount()) : "executed an order " + order.action())
                        + ", and the store lacks that");
        new OpenItems(chain.sql())
                .report(
                        isPayout
                                ? difference
                                        .withRemedies("the account pays for it; then resume the bridge", null)
                                        .withUnknownOwner()
                                        .withData(new Executed(chain.chainId(), order))
                                : difference);
    }

    /** Stores the withdrawal again, so that the chain's message settles it as usual. */
    private Optional<String> decidePayout(Transaction sql, OpenItem item, DecideItem decision) {
        if (decision.decision() == ItemDecision.DISMISS) {
            return Optional.of(Recovery.outcomeOf(decision));
        }
        Executed executed = item.difference.dataAs(Executed.class);
        int accountId = decision.accountId().orElseThrow();
        long micros = executed.order.amount();
        Currency currency = bridge.settings.currency();
        boolean isOwn = accountId == bridge.settings.accountId();
        if (!isOwn
                && (bridge.cash.status(accountId) != AccountStatus.ACTIVE
                        || Withdrawable.micros(bridge.runtime.venue().accounts().get(accountId), currency) < micros)) {
            throw ApiException.invalid(
                    "account_id",
                    "must be an active account that can spare " + new Money(micros) + ", or the bridge's own");
        }
        if (!isOwn
                && bridge.runtime.venue().obligations().holds(accountId).stream()
                        .noneMatch(hold -> hold.agentSenderId() == bridge.senderId()
                                && hold.currency() == currency
                                && hold.allowanceMicros() >= micros)) {
            new OpenItems(sql).await(item, new RaiseAllowance(accountId, bridge.senderId(), currency, micros));
            return Optional.empty();
        }
        Book chain = new Book(sql, bridge.nowS()).on(executed.chainId);
        Transfer transfer = new Transfer(Kind.WITHDRAWAL, State.SENDING, accountId);
        transfer.id = executed.order.id();
        transfer.chainId = executed.chainId;
        transfer.createdS = chain.nowS();
        transfer.order = executed.order;
        transfer.fixAmount(micros);
        chain.save(transfer);
        if (!isOwn) {
            bridge.cash.start(chain, transfer, State.HOLDING);
        }
        return Optional.of("it is a withdrawal of account " + accountId + "; resume the bridge");
    }

    /** Once the cash of the lost transfers is back, reading the chains again credits nothing twice. */
    private void reportHalt(Transaction sql) {
        OpenItems items = new OpenItems(sql);
        if (new Book(sql, 0).fact(Book.UNUSABLE, String.class).isPresent()
                && items.hasHad(Recovery.PAYMENTS)
                && items.open(Recovery.PAYMENTS).isEmpty()) {
            items.report(Difference.of(
                            STORE,
                            "the bridge",
                            "it has halted for transfers that its store lacks, and all their items are closed")
                    .withRemedies("it can be resumed, and then credits the chains' later deposits", null));
        }
    }

    @Override
    public Currency currency(String purpose, long units) {
        return bridge.settings.currency();
    }

    @Override
    public String name(Transaction sql, String key, List<Integer> accounts) {
        return key.replace("deal", "transfer");
    }

    @Override
    public boolean isOpen(Transaction sql, String key) {
        return new Book(sql, 0)
                .find(DealHooks.number(key))
                .filter(transfer -> Set.of(State.HOLDING, State.SENDING, State.LOCKED, State.PAYING, State.RETURNING)
                        .contains(transfer.state))
                .isPresent();
    }

    @Override
    public Optional<String> obstacle(Transaction sql, String key, List<LostMove> moves) {
        return Optional.of("the bridge books it again from the chain, so this cash must not stand as well")
                .filter(_ -> !moves.isEmpty() && !isOpen(sql, key));
    }
}
