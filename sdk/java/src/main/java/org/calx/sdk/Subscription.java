package org.calx.sdk;

/** Runs until it or its client is closed. */
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
