package org.calx.maker.fix;

/** A value of a venue that cannot be taken in exactly. The message names the field. */
final class MisfitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MisfitException(Tag tag, String value, String why) {
        super(value.isEmpty() ? tag + " is missing" : tag + " is " + value + ", " + why);
    }

    MisfitException(String message) {
        super(message);
    }
}
