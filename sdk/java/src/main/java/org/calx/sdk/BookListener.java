package org.calx.sdk;

import java.util.function.Consumer;
import org.calx.sdk.api.OrderByOrderBook;

/** Feeds a local book, and asks for a snapshot whenever it is not live. */
record BookListener(LocalBook book, Runnable resubscribe, Consumer<LocalBook> onChange)
        implements Listener<OrderByOrderBook> {
    @Override
    public void onMessage(OrderByOrderBook message) {
        book.apply(message);
        if (!book.isLive()) {
            resubscribe.run();
        }
        onChange.accept(book);
    }

    @Override
    public void onLost() {
        book.clear();
        onChange.accept(book);
    }

    @Override
    public void onEnd(CalxException cause) {
        onLost();
        Listener.super.onEnd(cause);
    }
}
