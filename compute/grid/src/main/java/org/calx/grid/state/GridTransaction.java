package org.calx.grid.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.calx.service.NotActiveException;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;
import org.calx.service.store.changes.UnitOfWork;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The open transaction. It ends by storing every document in memory that has changed, however it was reached. */
@NullMarked
final class GridTransaction {
    private final ServiceRuntime runtime;
    private final UnitOfWork<Document> documents;
    private final List<Table<?>> tables;
    private final Actor actor;
    private final Ownership ownership;
    private final Runnable reload;
    private final Consumer<Document> onChange;
    private final List<Runnable> finishers = new ArrayList<>();
    private final Set<Document> saved = new LinkedHashSet<>();
    private final Set<Document> lookedUp = new LinkedHashSet<>();
    private @Nullable Transaction transaction;

    /**
     * Starts without a transaction.
     *
     * @param reload restores memory from the store after a failure
     * @param onChange takes each document that is written
     */
    GridTransaction(
            ServiceRuntime runtime,
            UnitOfWork<Document> documents,
            List<Table<?>> tables,
            Actor actor,
            Ownership ownership,
            Runnable reload,
            Consumer<Document> onChange) {
        this.runtime = runtime;
        this.documents = documents;
        this.tables = tables;
        this.actor = actor;
        this.ownership = ownership;
        this.reload = reload;
        this.onChange = onChange;
    }

    /** Runs work in the runtime's open transaction, or in a new one if that is null, and stores the changed documents. */
    <T> T run(@Nullable Transaction open, Supplier<T> work) {
        try {
            Function<Transaction, T> storing = current -> {
                transaction = current;
                T result = work.get();
                finishers.forEach(Runnable::run);
                changed().forEach(this::save);
                ownership.beforeCommit(saved).forEach(this::flush);
                return result;
            };
            return open == null ? runtime.transact(storing) : storing.apply(open);
        } catch (RuntimeException e) {
            boolean mayReload = open == null && !(e instanceof NotActiveException);
            if (mayReload && !(saved.isEmpty() && changed().isEmpty())) {
                end();
                reload.run();
            }
            throw e;
        } finally {
            end();
        }
    }

    /** A query compares only what it has looked up, so that its cost does not grow with the market. */
    private List<Document> changed() {
        return actor.isQuery() ? lookedUp.stream().filter(documents::isChanged).toList() : documents.changed();
    }

    /** Returns a document that a table hands out. */
    <T extends Document> T obtain(T document) {
        if (actor.isQuery()) {
            lookedUp.add(document);
        }
        return document;
    }

    private void end() {
        actor.set(0, 0);
        ownership.afterTransaction();
        tables.forEach(table -> table.evictClosed(saved));
        saved.clear();
        lookedUp.clear();
        transaction = null;
    }

    /** Writes a document now, if it has changed. */
    void flush(Document document) {
        if (documents.isChanged(document)) {
            save(document);
        }
    }

    private void save(Document document) {
        saved.add(document);
        tables.forEach(table -> table.keep(document));
        documents.save(sql(), document);
        onChange.accept(document);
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
}
