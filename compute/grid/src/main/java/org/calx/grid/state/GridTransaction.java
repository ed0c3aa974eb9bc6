package org.calx.grid.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.calx.annotation.Internal;
import org.calx.service.NotActiveException;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;
import org.calx.service.store.changes.UnitOfWork;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The open transaction. It ends by comparing the documents in memory with their rows, and storing those that differ. */
@Internal
@NullMarked
public final class GridTransaction {
    /** So few documents are quickly compared, so the scope does not count. */
    private static final int MAX_SMALL_MARKET = 256;

    private final ServiceRuntime runtime;
    private final UnitOfWork<Document> documents;
    private final List<Table<?>> tables;
    private final Actor actor;
    private final Ownership ownership;
    private final Runnable reload;
    private final Consumer<Document> onChange;
    private final List<Runnable> finishers = new ArrayList<>();
    private final Set<Document> saved = new LinkedHashSet<>();
    private Reached reached = new Reached();
    private Scope scope = Scope.ALL;
    private @Nullable Transaction transaction;

    /** What a transaction compares. A change outside its scope is stored late, by the next one that compares all. */
    public enum Scope {
        /** All documents in memory, since timed work picks its documents before it begins. */
        ALL,
        /** Those that it has {@linkplain Reached reached} from the tables. */
        REACHED,
        /** Those that it has asked a table for. A query's scans and links only read. */
        LOOKED_UP
    }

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
                assert outsideScope().isEmpty() : "changed outside the scope " + scope + ": " + outsideScope();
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

    /** Limits what the open transaction compares. Call it before the transaction takes its first document. */
    public void narrow(Scope newScope) {
        scope = newScope;
    }

    <T> T query(Supplier<T> work) {
        narrow(Scope.LOOKED_UP);
        return work.get();
    }

    private Collection<Document> changed() {
        boolean comparesAll = scope == Scope.ALL || documents.size() <= MAX_SMALL_MARKET;
        return comparesAll ? documents.changed() : reached.changed(documents::isChanged);
    }

    /** Returns the changed documents that a large market would store late. With assertions on, one of them fails any test. */
    private List<String> outsideScope() {
        if (scope == Scope.ALL) {
            return List.of();
        }
        Set<Document> within = reached.changed(documents::isChanged);
        return documents.changed().stream()
                .filter(document -> !within.contains(document))
                .map(document -> document.getClass().getSimpleName() + " " + document.id)
                .toList();
    }

    /** Returns a document that a table, or another index of documents, hands out. */
    public <T extends Document> T obtain(T document) {
        if (scope == Scope.REACHED) {
            reached.addWithLinks(document);
        } else if (isOpen()) {
            reached.add(document);
        }
        return document;
    }

    /** Returns a table's open documents. */
    <T extends Document> Collection<T> scan(Collection<T> open) {
        if (scope == Scope.REACHED) {
            reached.addScan(open);
        }
        return open;
    }

    private void end() {
        actor.set(0, 0);
        ownership.afterTransaction();
        tables.forEach(table -> table.evictClosed(saved));
        saved.clear();
        reached = new Reached();
        scope = Scope.ALL;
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
