package org.calx.identity;

import java.util.stream.Stream;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.KeyKind;
import org.calx.model.PublicKey;
import org.calx.service.Secrets;
import org.calx.service.account.Made;
import org.calx.service.account.Orphans;
import org.calx.service.method.Caller;
import org.calx.service.store.Transaction;
import org.calx.view.AccountView;

/** Asks an admin about the account's orders on the exchange when a person who could trade has left. The exchange keeps no order's maker. */
record OrderOrphans(Context context) implements Orphans {
    static final String KIND = "open_orders";

    private static final long EXPIRED_MS = 1;
    private static final int ID_BYTES = 12;

    /** Call it before the person's leaving is announced. */
    void onLeaving(Transaction sql, int accountId, int personId) {
        if (context.runtime
                .venue()
                .accounts()
                .find(accountId)
                .filter(OrderOrphans::mayHaveOrders)
                .isPresent()) {
            Caller leaver = new Caller(accountId, "", 0, "", ApiKey.READ, personId, "");
            context.runtime.makers().record(sql, leaver, KIND, personId);
        }
    }

    /** This service does not follow orders, but they need margin or a position to reduce. */
    private static boolean mayHaveOrders(AccountView account) {
        return Stream.of(Currency.values()).anyMatch(currency -> account.balanceMicros(currency) != 0)
                || !account.collateral().holdings().isEmpty()
                || account.positions().stream().anyMatch(position -> position.lots() != 0);
    }

    @Override
    public String label(Transaction sql, Made thing) {
        return "all open orders and withdrawal requests";
    }

    @Override
    public boolean hold(Transaction sql, Made thing) {
        return context.runtime.makers().people().hasLeft(sql, thing.accountId(), thing.personId());
    }

    @Override
    public void keep(Transaction sql, Made thing, Caller admin) {
        // The orders were never stopped.
    }

    @Override
    public boolean outlivesDecision() {
        return false;
    }

    /** A service cancels orders only by revoking a key, so it registers one that has expired and has no secret. */
    @Override
    public void end(Transaction sql, Made thing) {
        String id = "pc-" + Secrets.randomHex(ID_BYTES);
        int accountId = thing.accountId();
        context.runtime.enqueue(
                sql,
                id,
                commands -> commands.createApiKey(
                        accountId, ApiKey.READ, KeyKind.SESSION, PublicKey.NONE, EXPIRED_MS, thing.personId(), id, ""));
        context.runtime.enqueue(sql, id + " cancel", commands -> commands.revokeApiKey(accountId, true, id));
    }
}
