package org.calx.convert;

/** A message is invalid, or cannot be expressed in the target format. The text names the field and the cause. */
public final class ConversionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConversionException(String message) {
        super(message);
    }

    ConversionException(String message, Throwable cause) {
        super(message, cause);
    }
}
