package org.calx.grid.state;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.internal.state.Owners;
import org.calx.service.Requests;
import org.calx.service.store.EntityTable;

/** The stored documents of one kind. */
public final class Table<T extends Document> {
    private final Grid grid;
    private final String name;
    private final Class<T> type;
    private final Map<Long, T> open = new LinkedHashMap<>();
    private final EntityTable<T> stored;
    private long lastId;

    Table(Grid grid, String name, Class<T> type) {
        this.grid = grid;
        this.name = name;
        this.type = type;
        stored = EntityTable.of(name, type, document -> document.id)
                .column("account", document -> document.accountId)
                .column("counterparty", Document::counterparty)
                .column("is_open", Document::isOpen);
    }

    void load() {
        open.clear();
        select("is_open = ? ORDER BY id", true).forEach(document -> open.put(document.id, document));
        lastId = stored.nextId(grid.sql()) - 1;
    }

    /** The open documents, oldest first. Documents that close leave it when the transaction ends. */
    public Collection<T> open() {
        return open.values();
    }

    /** Whether it has any document, open or not. Needs no transaction. */
    public boolean hasAny() {
        return lastId > 0;
    }

    /** Stores a new document, and numbers it unless it has a number. */
    public T add(T document) {
        if (document.id == 0) {
            lastId = grid.sql().numberAfter(lastId);
            document.id = lastId;
        }
        document.stamp = Owners.newStamp();
        grid.changed(document);
        if (document.requestId != null) {
            document.userId = grid.actor.userOf(document.accountId);
            document.ownerId = document.userId;
            grid.ownership.noteMaker(document);
            Requests.remember(grid.sql(), document.accountId, name + " " + document.requestId, name, document.id);
        }
        return document;
    }

    /** An open document, or null. Needs no transaction. */
    public T get(long id) {
        return open.get(id);
    }

    /** A document, open or not. A closed one is read anew by each call. */
    public Optional<T> find(long id) {
        return open.containsKey(id)
                ? Optional.of(open.get(id))
                : select("id = ?", id).stream().findFirst();
    }

    /** A document as the store has it, whatever is in memory. */
    public Optional<T> findStored(long id) {
        return stored.rows(grid.sql(), "id = ?", id).stream().map(stored::parse).findFirst();
    }

    /** A document of this account. @throws ApiException if it has none, or if a command names a colleague's that it may not change */
    public T owned(int accountId, long id) {
        return find(id).filter(document -> document.accountId == accountId)
                .map(document -> grid.actor.isCommand() ? grid.ownership.requireControl(document) : document)
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("you have no " + name.replace('_', ' ') + " " + id));
    }

    /** The document that a request has created. */
    public Optional<T> ofRequest(int accountId, String requestId) {
        return Requests.find(grid.sql(), accountId, name + " " + requestId, name)
                .flatMap(this::find);
    }

    /** A page of an account's documents, newest first. */
    public List<T> ofOwner(int accountId, Paging page) {
        return select("account = ? AND id < ? ORDER BY id DESC LIMIT ?", accountId, page.below(), page.count());
    }

    /** A page of the documents in which an account is the counterparty, newest first. */
    public List<T> ofCounterparty(int accountId, Paging page) {
        return select("counterparty = ? AND id < ? ORDER BY id DESC LIMIT ?", accountId, page.below(), page.count());
    }

    /** A page of the documents that a query of ids selects, newest first. */
    public List<T> among(String idQuery, int accountId, Paging page) {
        return select(
                "id IN (" + idQuery + ") AND id < ? ORDER BY id DESC LIMIT ?", accountId, page.below(), page.count());
    }

    /** A page of the documents that an account owns or is the counterparty of, newest first. */
    public List<T> ofParty(int accountId, Paging page) {
        return select(
                "(account = ? OR counterparty = ?) AND id < ? ORDER BY id DESC LIMIT ?",
                accountId,
                accountId,
                page.below(),
                page.count());
    }

    /** The next documents after an id, of all accounts. */
    public List<T> after(long id, int count) {
        return select("id > ? ORDER BY id LIMIT ?", id, count);
    }

    /** The latest documents of all accounts. */
    public List<T> latest(int count) {
        return select("id > 0 ORDER BY id DESC LIMIT ?", count);
    }

    private List<T> select(String condition, Object... arguments) {
        return stored.rows(grid.sql(), condition, arguments).stream()
                .map(row -> open.containsKey(row.id()) ? open.get(row.id()) : stored.parse(row))
                .toList();
    }

    /** Keeps a document of this kind in memory until it is written, so that the transaction reads its own changes. */
    void keep(Document document) {
        if (type.isInstance(document)) {
            open.put(document.id, type.cast(document));
        }
    }

    /** Writes the document if it is of this kind. */
    void save(Document document) {
        if (!type.isInstance(document)) {
            return;
        }
        stored.save(grid.sql(), type.cast(document));
        if (!document.isOpen()) {
            open.remove(document.id);
        }
    }
}
