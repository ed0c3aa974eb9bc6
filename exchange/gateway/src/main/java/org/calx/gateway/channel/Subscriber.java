package org.calx.gateway.channel;

/** A connection that channels are sent to. */
public interface Subscriber {

    /** Queues a message; a connection that cannot take it is closed. Never blocks. */
    void send(Frame message);

    /** Keeps the account's notifications from overtaking the answer to the order that the calling thread begins. */
    default void holdUpdates() {}

    /** Asks for heartbeats so often, or for none with 0. */
    void setHeartbeat(int seconds);

    /** From now on pings it when it is silent, and closes it when it does not answer. */
    void watch();

    /** Closes the connection when what is queued has been written. */
    void close(String reason);

    /** Takes no more requests and sends no more notifications, and closes once the requests in flight are answered, within a second. */
    default void closeWhenAnswered(String reason) {
        close(reason);
    }

    /** How many connections of its protocol the gateway takes, of which each trust level gets a part; 0 if they are not counted. */
    default int maxConnections() {
        return 0;
    }

    /** Whether it may still be sent to. */
    boolean isOpen();
}
