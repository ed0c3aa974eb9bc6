package org.calx.service.store.changes;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.calx.api.internal.hash.Hashes;
import org.calx.service.store.EntityTable;
import org.calx.service.store.Transaction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entities that a service has in memory, each as one object. It finds those that differ from their rows, so nobody has to report a change.
 *
 * @param <E> the entities' common class; an entity's own class and its id identify it
 */
@NullMarked
public final class UnitOfWork<E> {
    private final Map<Key, Tracked<? extends E>> entities = new LinkedHashMap<>();
    private final ToLongFunction<E> id;
    private final boolean usesSnapshots;

    private record Key(Class<?> kind, long id) {}

    private UnitOfWork(ToLongFunction<E> id, boolean usesSnapshots) {
        this.id = id;
        this.usesSnapshots = usesSnapshots;
    }

    /** Returns one for the entities of one transaction. Each comparison serializes its entity. */
    public static <E> UnitOfWork<E> ofTransaction(ToLongFunction<E> id) {
        return new UnitOfWork<>(id, false);
    }

    /** Returns one for entities that stay in memory. A {@link FieldSnapshot} of each makes comparisons cheap. */
    public static <E> UnitOfWork<E> ofResidents(ToLongFunction<E> id) {
        return new UnitOfWork<>(id, true);
    }

    /** Returns the entity of this class and id, or null if it is not in memory. */
    public <T extends E> @Nullable T find(Class<T> kind, long entityId) {
        Tracked<? extends E> known = entities.get(new Key(kind, entityId));
        return known == null ? null : kind.cast(known.entity);
    }

    /** Parses a row that is not in memory yet, and tracks its entity. */
    public <T extends E> T load(EntityTable<T> table, EntityTable.Row row) {
        Tracked<T> loaded = new Tracked<>(table, table.parse(row));
        loaded.noteStored(row.body());
        entities.put(keyOf(loaded.entity), loaded);
        return loaded.entity;
    }

    /** Tracks an entity in place of any other with its id. It counts as changed until it is saved. */
    public <T extends E> void add(EntityTable<T> table, T entity) {
        entities.put(keyOf(entity), new Tracked<>(table, entity));
    }

    /** Returns whether this very object is tracked, and differs from its row. */
    public boolean isChanged(E entity) {
        Tracked<? extends E> known = entities.get(keyOf(entity));
        return known != null && known.entity == entity && known.isChanged();
    }

    /** Returns the entities that differ from their rows, in the order in which they came. */
    public List<E> changed() {
        List<E> changed = new ArrayList<>();
        for (Tracked<? extends E> each : entities.values()) {
            if (each.isChanged()) {
                changed.add(each.entity);
            }
        }
        return changed;
    }

    /**
     * Writes an entity's row.
     *
     * @throws IllegalArgumentException if it is not tracked
     */
    public void save(Transaction sql, E entity) {
        tracked(entity).save(sql);
    }

    /**
     * Returns whether a row is as it was when its entity was loaded or last saved.
     *
     * @throws IllegalArgumentException if the entity is not tracked
     */
    public boolean isIntact(E entity, EntityTable.Row row) {
        return tracked(entity).isStoredAs(row.body());
    }

    /** Returns the number of tracked entities. */
    public int size() {
        return entities.size();
    }

    /** Stops tracking an entity. */
    public void remove(E entity) {
        entities.remove(keyOf(entity));
    }

    /** Stops tracking all entities. */
    public void clear() {
        entities.clear();
    }

    private Tracked<? extends E> tracked(E entity) {
        Tracked<? extends E> known = entities.get(keyOf(entity));
        if (known == null) {
            throw new IllegalArgumentException(keyOf(entity) + " is not in memory");
        }
        return known;
    }

    private Key keyOf(E entity) {
        return new Key(entity.getClass(), id.applyAsLong(entity));
    }

    private final class Tracked<T> {
        private final EntityTable<T> table;
        private final T entity;
        private byte @Nullable [] rowDigest;
        private @Nullable FieldSnapshot snapshot;

        Tracked(EntityTable<T> table, T entity) {
            this.table = table;
            this.entity = entity;
        }

        boolean isChanged() {
            if (snapshot != null && snapshot.isUnchanged()) {
                return false;
            }
            if (rowDigest == null || !isStoredAs(table.body(entity))) {
                return true;
            }
            // Values were only replaced by equal ones.
            takeSnapshot();
            return false;
        }

        boolean isStoredAs(String body) {
            return Arrays.equals(rowDigest, Hashes.sha256(body.getBytes(StandardCharsets.UTF_8)));
        }

        void save(Transaction sql) {
            String body = table.body(entity);
            table.save(sql, entity, body);
            noteStored(body);
        }

        void noteStored(String body) {
            rowDigest = Hashes.sha256(body.getBytes(StandardCharsets.UTF_8));
            takeSnapshot();
        }

        private void takeSnapshot() {
            snapshot = usesSnapshots ? new FieldSnapshot(entity) : null;
        }
    }
}
