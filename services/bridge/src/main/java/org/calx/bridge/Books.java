package org.calx.bridge;

import java.util.function.Consumer;
import java.util.function.Function;

/** The store as another thread sees it: each call is one transaction on the service's thread, and waits for it. */
interface Books {

    /** @throws java.util.concurrent.RejectedExecutionException after a takeover, since what the caller has read may be out of date */
    <T> T get(Function<Book, T> work);

    default void run(Consumer<Book> work) {
        get(book -> {
            work.accept(book);
            return null;
        });
    }
}
