package org.calx.sdk;

/** The base class of this package's errors. Thrown as such if the gateway could not be reached, so nothing was executed. */
public class CalxException extends RuntimeException {
    CalxException(String message, Throwable cause) {
        super(message, cause);
    }
}
