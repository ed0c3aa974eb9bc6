package org.calx.maker.port;

/** What a recording must know of a venue's messages. */
public interface Protocol {
    /** Stands for a secret. */
    String HIDDEN = "***";

    /** A message as it may be written down: without secrets, and still one that the port can read. */
    String withoutSecrets(String message);

    /** What of a message that was written down is the same whenever it is sent: without the time of the day, for one. */
    default String gist(String message) {
        return message;
    }

    /** A text in which a venue may have repeated a secret. One of fewer than 8 signs would be found in numbers and names too, and stays. */
    static String without(String secret, String text) {
        return secret.length() < 8 ? text : text.replace(secret, HIDDEN);
    }
}
