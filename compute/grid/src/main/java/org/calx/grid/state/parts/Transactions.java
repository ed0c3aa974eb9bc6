package org.calx.grid.state.parts;

import java.util.function.Supplier;
import org.calx.service.store.Transaction;

/** Runs the service's transactions, and stores the documents that they change. It gives access to no document. */
public interface Transactions {
    /** Runs work in a new transaction. If it fails, memory is restored from the store. */
    <T> T transact(Supplier<T> work);

    /** Reads in the open transaction, or in a new one if there is none. */
    <T> T read(Supplier<T> work);

    /** The open transaction. */
    Transaction sql();

    /** Adds work that rebuilds an index whenever the documents are read from the store. */
    void onLoad(Runnable loader);
}
