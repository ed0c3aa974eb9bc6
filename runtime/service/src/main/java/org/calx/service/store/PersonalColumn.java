package org.calx.service.store;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column with personal data, which holds either ciphertexts or keyed digests. Empty texts stay empty, so that SQL can erase a value. In a store
 * that has no key yet, such as an archived one of an older release, values pass unchanged.
 *
 * <p>A {@code key} argument is the row's primary key. A ciphertext opens only in the row for which it was made.
 */
public final class PersonalColumn {
    private final String table;
    private final String column;
    private final List<String> keyColumns;

    /** @param keyColumns the table's primary key */
    public PersonalColumn(String table, String column, String... keyColumns) {
        this.table = table;
        this.column = column;
        this.keyColumns = List.of(keyColumns);
    }

    /** Its table's name. */
    public String table() {
        return table;
    }

    /** Its own name. */
    public String column() {
        return column;
    }

    /** Its table's primary key. */
    public List<String> keyColumns() {
        return keyColumns;
    }

    /** What to store for a text. */
    public String seal(Transaction transaction, String text, Object... key) {
        return text.isEmpty()
                ? text
                : transaction
                        .vault()
                        .map(vault -> Base64.getEncoder().encodeToString(vault.seal(place(key), text)))
                        .orElse(text);
    }

    /** What to store for bytes. */
    public byte[] seal(Transaction transaction, byte[] plain, Object... key) {
        return transaction.vault().map(vault -> vault.seal(place(key), plain)).orElse(plain);
    }

    /** The text behind a stored value. @throws IllegalArgumentException if the value has been altered */
    public String open(Transaction transaction, String stored, Object... key) {
        return stored.isEmpty()
                ? stored
                : transaction
                        .vault()
                        .map(vault -> vault.open(place(key), Base64.getDecoder().decode(stored)))
                        .orElse(stored);
    }

    /** The bytes behind a stored value. @throws IllegalArgumentException if the value has been altered */
    public byte[] open(Transaction transaction, byte[] stored, Object... key) {
        return transaction
                .vault()
                .map(vault -> vault.openBytes(place(key), stored))
                .orElse(stored);
    }

    /** What to store, or to search for, in a column that is only compared for equality. */
    public String digest(Transaction transaction, String text) {
        return text.isEmpty()
                ? text
                : transaction.vault().map(vault -> vault.index(place(), text)).orElse(text);
    }

    /** Replaces every plain value by its ciphertext, for {@link PersonalData#encrypt}. */
    public void sealAll(Transaction transaction) {
        replaceAll(
                transaction,
                (plain, key) -> plain instanceof byte[] bytes
                        ? seal(transaction, bytes, key)
                        : seal(transaction, (String) plain, key));
    }

    /** Replaces every plain value by its digest, for {@link PersonalData#encrypt}. */
    public void digestAll(Transaction transaction) {
        replaceAll(transaction, (plain, _) -> digest(transaction, (String) plain));
    }

    /** Reads one value at a time, since they may be whole documents. */
    private void replaceAll(Transaction transaction, BiFunction<Object, Object[], Object> replacement) {
        String isRow =
                keyColumns.stream().map(name -> name + " = ?").collect(Collectors.joining(" AND ", " WHERE ", ""));
        List<Object[]> keys = transaction.query("SELECT " + String.join(", ", keyColumns) + " FROM " + table, row -> {
            Object[] key = new Object[keyColumns.size()];
            for (int i = 0; i < key.length; i++) {
                key[i] = row.getObject(i + 1);
            }
            return key;
        });
        for (Object[] key : keys) {
            Object plain = transaction
                    .first("SELECT " + column + " FROM " + table + isRow, row -> row.getObject(1), key)
                    .orElseThrow();
            List<Object> arguments = new ArrayList<>(List.of(key));
            arguments.addFirst(replacement.apply(plain, key));
            transaction.update("UPDATE " + table + " SET " + column + " = ?" + isRow, arguments.toArray());
        }
    }

    private String place(Object... key) {
        return table + "." + column + Stream.of(key).map(part -> " " + part).collect(Collectors.joining());
    }
}
