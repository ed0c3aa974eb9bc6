package org.calx.analytics.internal.book;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.analytics.internal.bill.CloudBill.GpuUsage;
import org.calx.analytics.internal.book.BookShapes.BookLimits;
import org.calx.service.store.EntityTable;
import org.calx.service.store.Transaction;

/**
 * What is stored for one account. Its maps are changed in place, and then it is saved.
 *
 * @param entries by reference
 * @param positions by instrument
 * @param bills by source, model, currency, month and first day
 */
record Book(
        int accountId,
        Map<String, BookEntry> entries,
        Map<String, ListedPosition> positions,
        Map<String, Billed> bills,
        BookLimits limits) {
    static final EntityTable<Book> TABLE = EntityTable.of("hedge_book", Book.class, Book::accountId);

    /**
     * A month of a source's bills, or the part of it that is in one billing period.
     *
     * @param days empty if they were not stored
     */
    record Billed(String source, GpuUsage usage, Optional<BilledDays> days) {}

    static Book of(Transaction sql, int accountId) {
        return TABLE.find(sql, accountId)
                .orElseGet(
                        () -> new Book(accountId, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), BookLimits.NONE));
    }

    Book with(BookLimits others) {
        return new Book(accountId, entries, positions, bills, others);
    }

    BookShapes.BookSize save(Transaction sql) {
        TABLE.save(sql, this);
        return new BookShapes.BookSize(entries.size(), bills.size());
    }
}
