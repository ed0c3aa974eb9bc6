package org.calx.app.service.sample;

import org.calx.api.event.ExchangeEvent;
import org.calx.service.Service;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Channel;
import org.calx.service.method.ChannelSpec;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** An account sets a budget of lots. Each trade uses some of it, and the last lot pulls the account's kill switch. */
final class LotBudgets implements Service {
    record AddLots(
            @Field(value = "Lots to add; 0 only reads the budget.", unit = "lots", min = 0)
            long lots) {}

    record Budget(
            @Field(value = "What the account may still trade.", unit = "lots")
            long lotsLeft) {}

    private static final MethodSpec<AddLots, Budget> ADD_LOTS = MethodSpec.command(
                    "private/sample.add_lots", Access.TRADE, "Adds to the account's budget of lots.")
            .params(AddLots.class)
            .returns(Budget.class)
            .example(new AddLots(50), new Budget(80));
    private static final ChannelSpec<Budget> BUDGET =
            new ChannelSpec<>("user.sample.budget", "The budget after each trade.", Budget.class);

    private final ServiceRuntime runtime;
    private final Channel<Budget> budgets;
    private final long maxLots;

    LotBudgets(ServiceRuntime runtime, ServiceApi api, long maxLots) {
        this.runtime = runtime;
        this.maxLots = maxLots;
        api.method(ADD_LOTS, this::addLots);
        budgets = api.channel(BUDGET);
    }

    private Budget addLots(Caller caller, AddLots params) {
        if (params.lots() > maxLots) {
            throw ApiException.invalid("lots", "must be at most " + maxLots + ", not " + params.lots());
        }
        return runtime.transact(transaction -> new Budget(transaction.number("""
            INSERT INTO budget VALUES (?, ?)
            ON CONFLICT (account) DO UPDATE SET lots_left = budget.lots_left + excluded.lots_left
            RETURNING lots_left""", caller.accountId(), params.lots())));
    }

    @Override
    public void onEvent(Transaction transaction, long sequence, long timestampNs, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.Trade trade) {
            use(transaction, trade.aggressorAccountId(), trade.quantityLots());
            use(transaction, trade.restingAccountId(), trade.quantityLots());
        }
    }

    private void use(Transaction transaction, int account, long lots) {
        long before = transaction.number("SELECT lots_left FROM budget WHERE account = ?", account);
        if (before == 0) {
            return;
        }
        long left = Math.max(0, before - lots);
        transaction.update("UPDATE budget SET lots_left = ? WHERE account = ?", left, account);
        transaction.afterCommit(() -> budgets.publishTo(account, new Budget(left)));
        if (left == 0) {
            runtime.enqueue(transaction, "stop " + account, commands -> commands.setKillSwitch(account, true));
        }
    }
}
