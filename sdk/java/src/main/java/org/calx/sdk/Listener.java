package org.calx.sdk;

/**
 * Hears a channel. A client calls its listeners one at a time, on its own threads. A listener may make calls, but must not subscribe.
 *
 * @param <T> a message's data
 */
@FunctionalInterface
public interface Listener<T> {
    void onMessage(T data);

    /** The connection has broken, and is being restored. */
    default void onLost() {}

    /** The channel runs again after messages may have been lost. Reload what you derived from it. */
    default void onGap() {}

    /** The subscription has ended, because the key is no longer accepted. */
    default void onEnd(CalxException cause) {
        System.getLogger(Listener.class.getName()).log(System.Logger.Level.ERROR, "a subscription has ended", cause);
    }
}
