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
        recovery.onDecision(CHAIN, this::decide);
        recovery.compareBy(this::reportHalt);
        recovery.onDecision(STORE, (sql, _, _) -> {
            sql.update("DELETE FROM fact WHERE name = ?", Book.UNUSABLE);
            return Optional.of("the bridge can be resumed");
        });
    }

    /** Reports an order that a chain has executed and a restored store lacks. */
    static void report(Book chain, Order order) {
        boolean isPayout = order.action() == Order.Action.WITHDRAW;
        Optional<String> bookable = isPayout
                ? Optional.of("paid out " + new Money(order.amount()))
                : Registry.mintedBy(order).flatMap(registry -> registry.assetIdOf(order)
                        .map(id -> "minted a token for " + registry.noun() + " " + id));
        Difference difference = Difference.of(
                CHAIN,
                "transfer " + order.id(),
                "chain " + chain.chainId() + " has " + bookable.orElse("executed an order " + order.action())
                        + ", and the store lacks that");
        if (bookable.isPresent() && chain.on(Book.ALL_CHAINS).find(order.id()).isEmpty()) {
            String booking = isPayout
                    ? "the account pays for it; then resume the bridge"
                    : "the token stands if its asset is in custody when you resume the bridge, and is revoked otherwise";
            difference = difference
                    .withRemedies(booking, null)
                    .withUnknownOwner()
                    .withData(new Executed(chain.chainId(), order));
        }
        new OpenItems(chain.sql()).report(difference);
    }

    /** Stores the mint again, so that the chain's message locks its asset as usual. */
    private String bookMint(Book chain, Registry registry, Order order, int accountId) {
        if (bridge.runtime.venue().accounts().find(accountId).isEmpty()) {
            throw ApiException.invalid("account_id", "must be the account that gave the asset to the bridge");
        }
        Transfer transfer = sent(chain, registry.kind, order, accountId);
        transfer.assetId = registry.assetIdOf(order).orElseThrow();
        transfer.expiresS = order.time();
        if (chain.on(Book.ALL_CHAINS).open(registry.kind).stream()
                .anyMatch(other -> other.assetId == transfer.assetId)) {
            throw ApiException.invalid("item_id", "names a token whose asset belongs to another open transfer");
        }
        chain.save(transfer);
        return "it is a token of account " + accountId + "; resume the bridge";
    }

    private static Transfer sent(Book chain, Kind kind, Order order, int accountId) {
        Transfer transfer = new Transfer(kind, State.SENDING, accountId);
        transfer.id = order.id();
        transfer.chainId = chain.chainId();
        transfer.createdS = chain.nowS();
        transfer.order = order;
        transfer.address = order.to();
        return transfer;
    }

    /** Stores the transfer again, so that the chain's message settles it as usual. */
    private Optional<String> decide(Transaction sql, OpenItem item, DecideItem decision) {
        if (decision.decision() == ItemDecision.DISMISS) {
            return Optional.of(Recovery.outcomeOf(decision));
        }
        Executed executed = item.difference.dataAs(Executed.class);
        int accountId = decision.accountId().orElseThrow();
        Book chain = new Book(sql, bridge.nowS()).on(executed.chainId);
        Optional<Registry> minter = Registry.mintedBy(executed.order);
        if (minter.isPresent()) {
            return Optional.of(bookMint(chain, minter.get(), executed.order, accountId));
        }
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
        Transfer transfer = sent(chain, Kind.WITHDRAWAL, executed.order, accountId);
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
