package org.calx.maker.port;

/** One connection to a venue, in whole messages. Nothing here waits but {@link #close}. */
public interface Link {

    /** What a connection tells. */
    enum News {
        /** It is open; the first thing that it tells, unless it is lost before. */
        OPENED,
        /** A message has come. */
        HEARD,
        /** It is lost; the last thing that it tells. */
        LOST
    }

    /** @param text the message, or why the connection is lost */
    record Told(News news, String text) {
        /** It is open. */
        public static final Told OPENED = new Told(News.OPENED, "");

        public static Told heard(String message) {
            return new Told(News.HEARD, message);
        }

        public static Told lost(String why) {
            return new Told(News.LOST, why);
        }

        /** Lost by a failure, in its words. */
        public static Told lost(Throwable failure) {
            return lost(failure.getMessage() == null ? failure.toString() : failure.getMessage());
        }
    }

    /** The next thing that has come, null for none. */
    Told poll();

    /** Sends a message, once it is open. */
    void send(String message);

    /** Ends it when all is written. */
    void close();

    /** Ends it without waiting for a venue that may be gone. */
    default void abort() {
        close();
    }
}
