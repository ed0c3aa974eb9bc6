package org.calx.grid.internal.service;

import java.util.function.Supplier;
import org.calx.grid.internal.card.CardHost;
import org.calx.grid.internal.state.CardCredit;
import org.calx.grid.internal.state.Unclaimed;
import org.calx.grid.state.Actor;
import org.calx.grid.state.Grid;
import org.calx.model.Currency;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;

/** Gives card payments their part of the market. */
record GridCardHost(Grid grid) implements CardHost {
    @Override
    public ServiceRuntime runtime() {
        return grid.runtime;
    }

    @Override
    public CardCredit cardCredit() {
        return grid.cardCredit;
    }

    @Override
    public Unclaimed unclaimed() {
        return grid.unclaimed;
    }

    @Override
    public Actor actor() {
        return grid.actor;
    }

    @Override
    public Currency currency() {
        return grid.settings.currency();
    }

    @Override
    public long realS() {
        return grid.realS();
    }

    @Override
    public boolean isActive(int accountId) {
        return grid.isActive(accountId);
    }

    @Override
    public Transaction sql() {
        return grid.sql();
    }

    @Override
    public <T> T transact(Supplier<T> work) {
        return grid.transact(work);
    }
}
