package org.calx.service.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;

/** The connections on which a store is read beside its writer. They are opened on first use. */
final class Readers implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 4;
    private static final long UNUSED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CANCEL_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Opens a connection to the store. */
    @FunctionalInterface
    interface Connector {
        Connection connect() throws SQLException;
    }

    private final Connector connector;
    private final String begin;
    private final StoreKey key;
    private final Semaphore free = new Semaphore(MAX_CONNECTIONS, true);
    private final Queue<StatementCache> idle = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;
    private volatile long allUsedNs;

    Readers(Connector connector, String begin, StoreKey key) {
        this.key = key;
        this.connector = connector;
        this.begin = begin;
    }

    <T> T read(Duration timeout, Function<Transaction, T> work) {
        try {
            if (!Waits.tryAcquire(free, timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new StoreException("all " + MAX_CONNECTIONS + " readers are busy", null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while waiting for a reader", null);
        }
        StatementCache reader = idle.poll();
        if (idle.isEmpty()) {
            allUsedNs = Environment.nanoTime();
        }
        try {
            reader = reader == null ? new StatementCache(connector.connect()) : reader;
            SocketTimeouts.extend(reader.connection(), timeout);
            T result = read(new Transaction(reader, key), timeout, work);
            idle.add(reader);
            reader = null;
            return result;
        } catch (SQLException e) {
            throw new StoreException("no reader can be opened: " + SocketTimeouts.cause(e), e);
        } finally {
            // After a failure the connection may be broken, so it is not used again.
            CloseHelper.quietClose(reader);
            free.release();
            if (closed) {
                close();
            }
        }
    }

    private <T> T read(Transaction transaction, Duration timeout, Function<Transaction, T> work) {
        CompletableFuture<Void> done =
                Waits.orTimeout(new CompletableFuture<Void>(), timeout.toMillis(), TimeUnit.MILLISECONDS);
        done.exceptionally(late -> {
            cancel(transaction);
            return null;
        });
        try {
            Environment.faultPoint("read");
            transaction.script(begin);
            return work.apply(transaction);
        } finally {
            done.complete(null);
            transaction.end();
        }
    }

    /** Repeated, because a statement that is about to start misses it. Not on the timer's thread: PostgreSQL opens a connection for it. */
    private static void cancel(Transaction transaction) {
        Thread.startVirtualThread(() -> {
            while (transaction.cancel()) {
                Waits.parkNanos(CANCEL_AGAIN_NS);
            }
        });
    }

    /** Closes a connection that has not been needed for a while, since a server has few. */
    void closeUnused() {
        if (!idle.isEmpty() && Environment.nanoTime() - allUsedNs > UNUSED_NS) {
            CloseHelper.quietClose(idle.poll());
        }
    }

    Snapshot snapshot() {
        StatementCache reader = forSnapshots();
        try {
            return new Snapshot(reader.connection(), beginOn(reader));
        } catch (StoreException e) {
            CloseHelper.quietClose(reader);
            throw e;
        }
    }

    /** A new connection, which the caller closes. */
    StatementCache forSnapshots() {
        Connection connection = null;
        try {
            connection = connector.connect();
            // Otherwise PostgreSQL's driver reads a whole table into memory.
            connection.setAutoCommit("SQLite".equals(connection.getMetaData().getDatabaseProductName()));
            return new StatementCache(connection);
        } catch (SQLException e) {
            CloseHelper.quietClose(connection);
            throw new StoreException("no snapshot can be taken: " + SocketTimeouts.cause(e), e);
        }
    }

    Transaction beginOn(StatementCache reader) {
        Transaction reading = new Transaction(reader, key);
        // The driver begins by itself, and the server would log a warning for a second BEGIN.
        reading.script(begin.replace("BEGIN ISOLATION", "SET TRANSACTION ISOLATION"));
        return reading;
    }

    @Override
    public void close() {
        closed = true;
        for (StatementCache each = idle.poll(); each != null; each = idle.poll()) {
            CloseHelper.quietClose(each);
        }
    }
}
