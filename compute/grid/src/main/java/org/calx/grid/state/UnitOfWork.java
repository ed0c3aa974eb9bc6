package org.calx.grid.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.calx.service.NotActiveException;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;

/** The open transaction, and the documents that it will store. */
final class UnitOfWork {
    private final ServiceRuntime runtime;
    private final List<Table<?>> tables;
    private final Actor actor;
    private final Ownership ownership;
    private final Runnable reload;
    private final ChangeWatch watch;
    private final List<Runnable> finishers = new ArrayList<>();
    private final Set<Document> changed = new LinkedHashSet<>();
    private Transaction transaction;

    /**
     * Starts without a transaction.
     *
     * @param reload restores memory from the store after a failure
     */
    UnitOfWork(ServiceRuntime runtime, List<Table<?>> tables, Actor actor, Ownership ownership, Runnable reload) {
        this.runtime = runtime;
        this.tables = tables;
        this.actor = actor;
        this.ownership = ownership;
        this.reload = reload;
        watch = new ChangeWatch(tables, changed);
    }

    /** Runs work in the runtime's open transaction, or in a new one if that is null, and stores the changed documents. */
    <T> T run(Transaction open, Supplier<T> work) {
        try {
            Function<Transaction, T> storing = current -> {
                transaction = current;
                T result = work.get();
                finishers.forEach(Runnable::run);
                watch.beforeCommit(current.changes() > 0 || actor.isCommand());
                ownership.beforeCommit(changed);
                changed.forEach(document -> tables.forEach(table -> table.save(document)));
                return result;
            };
            return open == null ? runtime.transact(storing) : storing.apply(open);
        } catch (RuntimeException e) {
            if (open == null && !(e instanceof NotActiveException) && watch.needsReload()) {
                watch.afterTransaction();
                transaction = null;
                changed.clear();
                reload.run();
            }
            throw e;
        } finally {
            actor.set(0, 0);
            ownership.afterTransaction();
            watch.afterTransaction();
            transaction = null;
            changed.clear();
        }
    }

    boolean isOpen() {
        return transaction != null;
    }

    Transaction sql() {
        return Objects.requireNonNull(transaction, "no transaction is open");
    }

    void beforeCommit(Runnable finisher) {
        finishers.add(finisher);
    }

    void mark(Document document) {
        sql();
        if (changed.add(document)) {
            tables.forEach(table -> table.keep(document));
        }
    }

    boolean isMarked(Document document) {
        return changed.contains(document);
    }

    /** Has the open transaction, if there is one, compare a document at its end. */
    void watch(Table<?> table, Document document) {
        if (isOpen()) {
            watch.onLookUp(table, document);
        }
    }
}
